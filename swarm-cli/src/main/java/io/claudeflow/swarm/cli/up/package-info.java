/** The commands that start and stop a local swarm, and what they print. The module local-swarm does the work. */
@NullMarked
package io.claudeflow.swarm.cli.up;

import org.jspecify.annotations.NullMarked;
