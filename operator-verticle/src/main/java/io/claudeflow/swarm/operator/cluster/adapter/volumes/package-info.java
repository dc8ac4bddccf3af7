/** Reads and changes the PersistentVolumeClaims of a swarm. Blocks; called by the reconciler. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.adapter.volumes;

import org.jspecify.annotations.NullMarked;
