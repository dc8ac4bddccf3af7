/**
 * Reconciles the kind SwarmMemory: writes its entry to the shared memory and reports the result. The reconciler and {@code MemoryEntrySync}
 * run on virtual threads; the rest is pure.
 */
@NullMarked
package io.claudeflow.swarm.operator.mesh.memory;

import org.jspecify.annotations.NullMarked;
