/** {@code swarm task submit} and {@code swarm task continue}, which make a new task. */
@NullMarked
package io.claudeflow.swarm.cli.task.submit;

import org.jspecify.annotations.NullMarked;
