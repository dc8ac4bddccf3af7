/**
 * What the features need from the volume, the network and the metrics. An interface that uses the types of a feature is in that feature.
 * Methods block unless they say otherwise, and are called on worker threads.
 */
@NullMarked
package io.claudeflow.swarm.neural.port;

import org.jspecify.annotations.NullMarked;
