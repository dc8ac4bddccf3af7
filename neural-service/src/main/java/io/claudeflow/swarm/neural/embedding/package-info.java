/** Turns texts into vectors with an embedding model. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.embedding;

import org.jspecify.annotations.NullMarked;
