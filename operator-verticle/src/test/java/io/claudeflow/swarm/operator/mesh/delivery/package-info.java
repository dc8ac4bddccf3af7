/** Tests of the delivery of pull requests. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.delivery;

import org.jspecify.annotations.NullMarked;
