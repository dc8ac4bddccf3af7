/** The inputs of a task: their options, their upload, and what is borrowed for them. */
@NullMarked
package io.claudeflow.swarm.cli.task.input;

import org.jspecify.annotations.NullMarked;
