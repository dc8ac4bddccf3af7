/** Clients of the Kubernetes API, and the writer of Events. */
@NullMarked
package io.claudeflow.swarm.kit.kube;

import org.jspecify.annotations.NullMarked;
