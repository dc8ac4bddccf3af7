/**
 * The mesh operator, one for each SwarmCluster: turns SwarmAgents into Pods, SwarmTasks and SwarmMemories into commands on the swarm's
 * bus, and the answers into Jobs and status. It does not use the cluster operator's packages.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh;

import org.jspecify.annotations.NullMarked;
