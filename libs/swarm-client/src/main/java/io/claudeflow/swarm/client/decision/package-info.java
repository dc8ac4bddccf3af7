/** Counts the exported ballots of a decision again, with the hive-mind's own rules. Pure. */
@NullMarked
package io.claudeflow.swarm.client.decision;

import org.jspecify.annotations.NullMarked;
