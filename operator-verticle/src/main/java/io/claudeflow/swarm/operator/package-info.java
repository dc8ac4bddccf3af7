/**
 * The two operators, built as one image: composition root and configuration. The cluster operator reconciles SwarmClusters to Kubernetes
 * objects. The mesh operator of each swarm reconciles SwarmAgents, SwarmTasks and SwarmMemories: it sends commands on the swarm's bus, and
 * turns the answers into Pods, Jobs and status. {@link io.claudeflow.swarm.operator.mesh.ledger.LedgerEventRouter} lists
 * what triggers what.
 */
@NullMarked
package io.claudeflow.swarm.operator;

import org.jspecify.annotations.NullMarked;
