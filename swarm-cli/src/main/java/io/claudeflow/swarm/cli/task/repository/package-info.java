/** Tasks that work on git repositories: their options, their tokens and their pull requests. Its requests block. */
@NullMarked
package io.claudeflow.swarm.cli.task.repository;

import org.jspecify.annotations.NullMarked;
