/**
 * Runs shell steps: bash in its own process group and folder, with output streamed and size-limited, and all processes killed at the end.
 * One virtual thread runs a step from start to end; a pipe is read on a small platform thread, because a virtual thread would block its
 * carrier thread; nothing runs on an event loop.
 *
 * <p>Input of a script: standard input is empty, the working directory has only the artifacts of earlier steps and is used by this run only, and the variables are those of
 * {@link io.claudeflow.swarm.mesh.agent.AgentVariables}. Output: standard output is the result, unless the script writes the file
 * {@code $SWARM_RESULT_FILE}; a line {@code ::progress 40 some words} on standard output reports progress (0 to 100) and is not part of the
 * result; and the command {@code swarm-agent}, first on the PATH, calls the agent's script API.
 *
 * <p>The items of a script without a set-up take over each other's folders, each under a new path and without the changes of the items before it
 * ({@link io.claudeflow.swarm.agent.executor.shell.ItemFolder}).
 *
 * <p>Where the pod has no root file system of its own, each script runs in a mount namespace that shows the pod's volumes at their absolute
 * paths and otherwise the machine's own files ({@link io.claudeflow.swarm.sandbox.Isolation}). This is no sandbox. There is no
 * PID namespace, so that process groups and markers identify a step's processes in the same way as without isolation.
 */
@NullMarked
package io.claudeflow.swarm.agent.executor.shell;

import org.jspecify.annotations.NullMarked;
