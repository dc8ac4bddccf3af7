/**
 * Starts and stops a local swarm: in this process, in a background process, or by itself for a command. LocalSwarm, AutoStart and
 * SwarmShutdown are the entry points. They block, and report to the caller's Listener and to a StartupView.
 */
@NullMarked
package io.claudeflow.swarm.localswarm.up;

import org.jspecify.annotations.NullMarked;
