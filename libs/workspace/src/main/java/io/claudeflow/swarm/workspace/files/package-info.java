/** Sets of files, their archives, their changes and their patches, for agents and the command line. No link is ever followed. All of it blocks. */
@NullMarked
package io.claudeflow.swarm.workspace.files;

import org.jspecify.annotations.NullMarked;
