/** The options for the inputs of a task, and {@code swarm task borrow}. */
@NullMarked
package io.claudeflow.swarm.cli.task.input;

import org.jspecify.annotations.NullMarked;
