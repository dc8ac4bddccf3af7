/** A graph of tasks or agents, and its drawing as Mermaid or SVG. Pure. */
@NullMarked
package io.claudeflow.swarm.client.graph;

import org.jspecify.annotations.NullMarked;
