/** Tests of what the leader sends to agents. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.connections;

import org.jspecify.annotations.NullMarked;
