/** The patch of a task: the progress of its candidates, the trust in their changes, and how the changes get into a folder. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.patch;

import org.jspecify.annotations.NullMarked;
