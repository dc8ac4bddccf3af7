/** Queues the inputs of each model and runs them in batches. Any thread; futures complete on the threads that run the models. */
@NullMarked
package io.claudeflow.swarm.neural.inference;

import org.jspecify.annotations.NullMarked;
