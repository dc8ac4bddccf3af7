/** Backoff for failures that end without an event, and loops that repeat what may have been lost. Any thread. */
@NullMarked
package io.claudeflow.swarm.operator.shared.retry;

import org.jspecify.annotations.NullMarked;
