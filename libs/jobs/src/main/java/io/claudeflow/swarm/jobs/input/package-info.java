/** Uploads the files of a task into the shared memory of its swarm. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.input;

import org.jspecify.annotations.NullMarked;
