/** Tests of how a request becomes a task. */
@NullMarked
package io.claudeflow.swarm.jobs.submit;

import org.jspecify.annotations.NullMarked;
