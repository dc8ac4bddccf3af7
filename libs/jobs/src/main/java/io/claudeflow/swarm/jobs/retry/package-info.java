/** Runs the steps of a task again. One thread; the methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.retry;

import org.jspecify.annotations.NullMarked;
