/**
 * Gives a step's folder what its project needs besides the inputs: what a local user has installed and built, a git repository, and the cached
 * downloads of a set-up. Blocks; used on a step's own thread.
 */
@NullMarked
package io.claudeflow.swarm.workspace.environment;

import org.jspecify.annotations.NullMarked;
