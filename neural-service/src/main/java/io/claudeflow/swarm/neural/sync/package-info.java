/** Federated learning: replicas keep their samples, and share only sums over them. Methods block. */
@NullMarked
package io.claudeflow.swarm.neural.sync;

import org.jspecify.annotations.NullMarked;
