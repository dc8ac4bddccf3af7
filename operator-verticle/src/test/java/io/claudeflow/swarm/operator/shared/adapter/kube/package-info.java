/** Tests of the status writer, and of the SDK's counterparts. */
@NullMarked
package io.claudeflow.swarm.operator.shared.adapter.kube;

import org.jspecify.annotations.NullMarked;
