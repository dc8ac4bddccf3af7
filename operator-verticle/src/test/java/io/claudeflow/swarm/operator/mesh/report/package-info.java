/** Tests of the mesh operator's part of a SwarmCluster's status. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.report;

import org.jspecify.annotations.NullMarked;
