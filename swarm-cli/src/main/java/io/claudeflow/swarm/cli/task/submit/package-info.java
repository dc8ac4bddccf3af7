/** {@code swarm task submit}, and the options that the jobs share with that command. */
@NullMarked
package io.claudeflow.swarm.cli.task.submit;

import org.jspecify.annotations.NullMarked;
