/** Maps the consensus fields of specs to settings of the hive-mind, and decisions to Events. The mapping is pure. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.decision;

import org.jspecify.annotations.NullMarked;
