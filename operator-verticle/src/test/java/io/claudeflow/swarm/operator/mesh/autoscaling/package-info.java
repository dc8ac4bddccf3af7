@NullMarked
package io.claudeflow.swarm.operator.mesh.autoscaling;

import org.jspecify.annotations.NullMarked;
