/** The commands that start, await and retry the two jobs of {@code libs/jobs}: their options, and their printing. Everything blocks. */
@NullMarked
package io.claudeflow.swarm.cli.job;

import org.jspecify.annotations.NullMarked;
