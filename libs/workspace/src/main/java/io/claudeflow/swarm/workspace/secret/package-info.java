/** Finds the secrets in a user's files, variables and git history, so that they can be kept from a model. It only reads, and it blocks. */
@NullMarked
package io.claudeflow.swarm.workspace.secret;

import org.jspecify.annotations.NullMarked;
