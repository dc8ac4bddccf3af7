/** Lists the files of a user that become inputs, by the ignore rules of git and of the swarm. It runs git, and blocks. */
@NullMarked
package io.claudeflow.swarm.workspace.input;

import org.jspecify.annotations.NullMarked;
