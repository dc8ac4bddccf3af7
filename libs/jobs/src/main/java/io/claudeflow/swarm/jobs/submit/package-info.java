/** Describes a new task as an immutable {@link io.claudeflow.swarm.jobs.submit.TaskRequest}, and submits the task. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.submit;

import org.jspecify.annotations.NullMarked;
