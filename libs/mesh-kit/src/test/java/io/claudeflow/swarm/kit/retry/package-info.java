@NullMarked
package io.claudeflow.swarm.kit.retry;

import org.jspecify.annotations.NullMarked;
