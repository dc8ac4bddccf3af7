/**
 * Tasks that work on git repositories: their addresses and tokens, their pull requests, and the rows of a template with
 * {@code spec.repositories}. The commands and the console call it on their own threads, and its requests block.
 */
@NullMarked
package io.claudeflow.swarm.cli.repository;

import org.jspecify.annotations.NullMarked;
