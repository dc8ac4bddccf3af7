/** The port to the servers that host repositories, issues and pull requests. The mesh operator calls it on virtual threads. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.forge;

import org.jspecify.annotations.NullMarked;
