/** The error codes that all services share, and their exception type. Immutable, any thread. */
@NullMarked
package io.claudeflow.swarm.kit.error;

import org.jspecify.annotations.NullMarked;
