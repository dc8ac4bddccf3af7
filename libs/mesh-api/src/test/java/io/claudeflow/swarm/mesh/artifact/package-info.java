/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.mesh.artifact;

import org.jspecify.annotations.NullMarked;
