/** The options for the inputs of a task. */
@NullMarked
package io.claudeflow.swarm.cli.task.input;

import org.jspecify.annotations.NullMarked;
