/** Finds the toolchains and dependencies that are installed for the folders of a local task. It runs no program from those folders, and it only reads. */
@NullMarked
package io.claudeflow.swarm.workspace.borrow;

import org.jspecify.annotations.NullMarked;
