/** Limits in bytes, a cache with a limit, and the heap that a pod has. Used by the services that must not run out of room. Any thread. */
@NullMarked
package io.claudeflow.swarm.kit.capacity;

import org.jspecify.annotations.NullMarked;
