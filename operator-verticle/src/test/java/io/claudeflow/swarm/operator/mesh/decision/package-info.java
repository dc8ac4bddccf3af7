/** Tests of the settings of decisions. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.decision;

import org.jspecify.annotations.NullMarked;
