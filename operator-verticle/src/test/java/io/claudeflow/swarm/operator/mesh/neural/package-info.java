@NullMarked
package io.claudeflow.swarm.operator.mesh.neural;

import org.jspecify.annotations.NullMarked;
