/**
 * The hive-mind's contract on the event bus: commands to the leader, its replies, and the state that it publishes. Records only; immutable,
 * any thread. Served by hivemind-service, used by the mesh operator.
 */
@NullMarked
package io.claudeflow.swarm.mesh.hivemind;

import org.jspecify.annotations.NullMarked;
