/** Tests of the backoff. */
@NullMarked
package io.claudeflow.swarm.operator.shared.retry;

import org.jspecify.annotations.NullMarked;
