/**
 * The agent's session with the hive-mind: registers the agent, sends heartbeats, runs assigned steps, reports results until they are
 * acknowledged, and stops steps when the lease is no longer renewed. Decisions are made in types without I/O (the step table, the lease,
 * the back-off); the connection and the heartbeats have an event loop of their own, and everything else runs on the agent's context. The
 * gateway is a port.
 */
@NullMarked
package io.claudeflow.swarm.agent.session;

import org.jspecify.annotations.NullMarked;
