/** Identifies the people and agents that call the leader, by their tokens. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.callers;

import org.jspecify.annotations.NullMarked;
