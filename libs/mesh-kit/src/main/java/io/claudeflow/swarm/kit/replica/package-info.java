/** Both sides of HTTP to a service with several pods: spreading requests, giving up silent pods, and stopping without a failed request. */
@NullMarked
package io.claudeflow.swarm.kit.replica;

import org.jspecify.annotations.NullMarked;
