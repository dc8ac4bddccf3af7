/** The git repositories of a task, with their tokens and their pull requests. The calls block. */
@NullMarked
package io.claudeflow.swarm.jobs.repository;

import org.jspecify.annotations.NullMarked;
