/**
 * The state of a swarm while it starts: watches feed a board of clusters, pods and agents, and a pure rule decides when everything
 * is ready.
 */
@NullMarked
package io.claudeflow.swarm.localswarm.board;

import org.jspecify.annotations.NullMarked;
