/**
 * Decisions that agents take together, in the contract between the hive-mind and other members of the bus. Records only; immutable, any
 * thread. Field names are those of {@code spec.consensus}.
 */
@NullMarked
package io.claudeflow.swarm.mesh.decision;

import org.jspecify.annotations.NullMarked;
