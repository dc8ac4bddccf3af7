/**
 * Access to the API server: a client made from the pod's own files, server-side apply, status writes, Events, and JOSDK event sources that
 * let one controller see another one's resources. Blocking; called on virtual threads and informer threads.
 */
@NullMarked
package io.claudeflow.swarm.operator.shared.adapter.kube;

import org.jspecify.annotations.NullMarked;
