/**
 * Chooses the primary among several copies of the entries. The hive-mind's ledger holds one
 * {@link io.claudeflow.swarm.memory.failover.Leadership} for all of them, which is changed only by compare-and-set;
 * {@link io.claudeflow.swarm.memory.failover.Failover} decides the next action of each copy, and which one is promoted. Pure.
 */
@NullMarked
package io.claudeflow.swarm.memory.failover;

import org.jspecify.annotations.NullMarked;
