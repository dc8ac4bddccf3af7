/** Limits in bytes, and the heap that a pod has. Used by the services that refuse work before they run out of room. Any thread. */
@NullMarked
package io.claudeflow.swarm.kit.capacity;

import org.jspecify.annotations.NullMarked;
