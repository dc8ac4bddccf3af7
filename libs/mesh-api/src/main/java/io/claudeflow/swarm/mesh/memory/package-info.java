/**
 * The contract of the shared memory: how the cluster operator configures its gateway, and the commands of the mesh operator on the event
 * bus. Records and constants; immutable, any thread.
 */
@NullMarked
package io.claudeflow.swarm.mesh.memory;

import org.jspecify.annotations.NullMarked;
