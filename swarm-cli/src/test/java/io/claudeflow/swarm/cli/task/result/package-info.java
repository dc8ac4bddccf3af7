/** Tests of what the command says when a task has ended. */
@NullMarked
package io.claudeflow.swarm.cli.task.result;

import org.jspecify.annotations.NullMarked;
