/** What both jobs share: the way to their swarm, the creation of their tasks, and their report. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.run;

import org.jspecify.annotations.NullMarked;
