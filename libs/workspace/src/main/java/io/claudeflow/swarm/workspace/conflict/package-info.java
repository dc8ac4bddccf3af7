/**
 * The conflicts of a merge, a rebase or a cherry-pick that has stopped in the user's repository. The command adds {@code Conflicts} to a task's upload.
 * The agent reads them from there, makes the check fail while one is left, and does not blame a patch for what one side of the merge has. This package
 * runs no program. Its methods block while they read files.
 */
@NullMarked
package io.claudeflow.swarm.workspace.conflict;

import org.jspecify.annotations.NullMarked;
