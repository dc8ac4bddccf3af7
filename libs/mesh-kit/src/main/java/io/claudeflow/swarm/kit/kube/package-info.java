/** Clients of the Kubernetes API. */
@NullMarked
package io.claudeflow.swarm.kit.kube;

import org.jspecify.annotations.NullMarked;
