/**
 * Membership in a swarm's mesh. Vert.x is clustered by Hazelcast, which manages only the members and the registrations of the event bus.
 * Called once per process by {@link io.claudeflow.swarm.kit.app.ServiceRunner}.
 */
@NullMarked
package io.claudeflow.swarm.kit.cluster;

import org.jspecify.annotations.NullMarked;
