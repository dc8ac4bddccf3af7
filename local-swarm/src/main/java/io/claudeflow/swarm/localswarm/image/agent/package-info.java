/**
 * Agents of a local swarm: the agent runtime with the workspace folder and PATH of the user who ran {@code swarm up}. Everything else is as
 * on a cluster.
 */
@NullMarked
package io.claudeflow.swarm.localswarm.image.agent;

import org.jspecify.annotations.NullMarked;
