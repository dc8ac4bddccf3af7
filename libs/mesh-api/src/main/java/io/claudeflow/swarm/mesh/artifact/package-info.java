/** The files that steps produce: their archives, and how the memory gateway serves them. */
@NullMarked
package io.claudeflow.swarm.mesh.artifact;

import org.jspecify.annotations.NullMarked;
