@NullMarked
package io.claudeflow.swarm.mesh.memory;

import org.jspecify.annotations.NullMarked;
