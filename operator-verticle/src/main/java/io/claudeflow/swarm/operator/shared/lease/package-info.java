/**
 * Leader election between the replicas of an operator, with a Lease. {@link io.claudeflow.swarm.operator.shared.lease.Election} decides,
 * {@link io.claudeflow.swarm.operator.shared.lease.LeaderLease} reads, writes and waits.
 *
 * <p>JOSDK's own leader election is not used: it treats all pods of a JVM as one candidate, ends the process when it loses the Lease, and
 * never releases it.
 */
@NullMarked
package io.claudeflow.swarm.operator.shared.lease;

import org.jspecify.annotations.NullMarked;
