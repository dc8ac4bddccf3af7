/** What replicas say to each other, and how they copy the primary's models. Methods block unless they return a future. */
@NullMarked
package io.claudeflow.swarm.neural.replication;

import org.jspecify.annotations.NullMarked;
