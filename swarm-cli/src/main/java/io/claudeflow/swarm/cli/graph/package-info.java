/** The commands that show the graph of a task or the topology of a swarm. */
@NullMarked
package io.claudeflow.swarm.cli.graph;

import org.jspecify.annotations.NullMarked;
