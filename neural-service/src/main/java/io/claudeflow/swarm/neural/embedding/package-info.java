/** Turns texts into vectors with a BERT model. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.embedding;

import org.jspecify.annotations.NullMarked;
