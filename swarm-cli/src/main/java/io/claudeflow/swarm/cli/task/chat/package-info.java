/** Reads and prints the conversations of tasks with language models. */
@NullMarked
package io.claudeflow.swarm.cli.task.chat;

import org.jspecify.annotations.NullMarked;
