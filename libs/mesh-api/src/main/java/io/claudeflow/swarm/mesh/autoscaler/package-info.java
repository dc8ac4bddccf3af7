/** What the hive-mind and the mesh operator tell the autoscaler, and what it answers. */
@NullMarked
package io.claudeflow.swarm.mesh.autoscaler;

import org.jspecify.annotations.NullMarked;
