/** File operations that the controllers and the kubelet share. */
@NullMarked
package io.claudeflow.swarm.local.files;

import org.jspecify.annotations.NullMarked;
