/** Bus clients of the mesh operator: the hive-mind's and the memory gateway's channels behind the interfaces that reconcilers call. */
@NullMarked
package io.claudeflow.swarm.operator.mesh.adapter.bus;

import org.jspecify.annotations.NullMarked;
