/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.adapter.forge;

import org.jspecify.annotations.NullMarked;
