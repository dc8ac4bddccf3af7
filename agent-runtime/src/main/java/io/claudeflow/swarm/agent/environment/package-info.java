/** Gives a step's folder the dependencies of its project: those that a local user has installed, and the cached downloads of a set-up. Blocks; used on a step's own thread. */
@NullMarked
package io.claudeflow.swarm.agent.environment;

import org.jspecify.annotations.NullMarked;
