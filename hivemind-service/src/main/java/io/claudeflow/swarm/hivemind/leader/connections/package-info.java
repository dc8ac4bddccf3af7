/** The connected agents, and the frames that the leader sends them. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.connections;

import org.jspecify.annotations.NullMarked;
