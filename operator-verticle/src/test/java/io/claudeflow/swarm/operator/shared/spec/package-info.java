/** Tests of the agents that a SwarmCluster asks for. */
@NullMarked
package io.claudeflow.swarm.operator.shared.spec;

import org.jspecify.annotations.NullMarked;
