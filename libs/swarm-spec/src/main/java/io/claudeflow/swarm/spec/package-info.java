/**
 * What follows from the spec of a SwarmCluster: the names of its objects and the settings of its language models. The operator builds a
 * swarm from these rules, and clients use the same rules to find its parts. No I/O.
 */
@NullMarked
package io.claudeflow.swarm.spec;

import org.jspecify.annotations.NullMarked;
