/** Prints the result of a task. */
@NullMarked
package io.claudeflow.swarm.cli.task.result;

import org.jspecify.annotations.NullMarked;
