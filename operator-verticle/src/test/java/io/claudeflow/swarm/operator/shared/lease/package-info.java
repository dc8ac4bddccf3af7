/** Tests of leader election. */
@NullMarked
package io.claudeflow.swarm.operator.shared.lease;

import org.jspecify.annotations.NullMarked;
