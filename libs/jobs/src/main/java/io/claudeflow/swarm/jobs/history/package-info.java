/** Collects the tasks of a swarm from all sources as rows, and sums up the two jobs among them. */
@NullMarked
package io.claudeflow.swarm.jobs.history;

import org.jspecify.annotations.NullMarked;
