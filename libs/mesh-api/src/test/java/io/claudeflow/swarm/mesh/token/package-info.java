@NullMarked
package io.claudeflow.swarm.mesh.token;

import org.jspecify.annotations.NullMarked;
