/** Waits for a task, and tells a listener how the task has ended. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.result;

import org.jspecify.annotations.NullMarked;
