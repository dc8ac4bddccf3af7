/** {@code swarm task}, and its commands that list, cancel, retry and delete tasks. Each subpackage has another thing that users do with a task. */
@NullMarked
package io.claudeflow.swarm.cli.task;

import org.jspecify.annotations.NullMarked;
