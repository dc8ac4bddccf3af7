/** The job that turns a failing check into a checked patch. Begin with {@link io.claudeflow.swarm.jobs.fix.FixJob}. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.fix;

import org.jspecify.annotations.NullMarked;
