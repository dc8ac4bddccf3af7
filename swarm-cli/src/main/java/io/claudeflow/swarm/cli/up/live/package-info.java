/**
 * Shows a swarm while it starts: watches feed a board of clusters, pods and agents, which is redrawn on a terminal or printed line by line,
 * and a rule decides when everything is ready. The rule and the formatting are pure.
 */
@NullMarked
package io.claudeflow.swarm.cli.up.live;

import org.jspecify.annotations.NullMarked;
