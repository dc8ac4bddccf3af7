/** Lists the tasks of a swarm, however they were submitted. */
@NullMarked
package io.claudeflow.swarm.cli.task.history;

import org.jspecify.annotations.NullMarked;
