/** The models on the pod's volume. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.volume;

import org.jspecify.annotations.NullMarked;
