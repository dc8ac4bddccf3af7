/** Tests of the job that makes a check pass. */
@NullMarked
package io.claudeflow.swarm.jobs.fix;

import org.jspecify.annotations.NullMarked;
