/** Tests of what the command says when a task has ended. */
@NullMarked
package io.claudeflow.swarm.jobs.result;

import org.jspecify.annotations.NullMarked;
