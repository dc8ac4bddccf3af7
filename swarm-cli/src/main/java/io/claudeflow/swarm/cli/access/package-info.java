/** {@code swarm token} and {@code swarm endpoint}, with which other programs reach a swarm's services. */
@NullMarked
package io.claudeflow.swarm.cli.access;

import org.jspecify.annotations.NullMarked;
