/** A task as the ledger stores it, and what follows from it alone: its graph, results, size and limits. No I/O. */
@NullMarked
package io.claudeflow.swarm.hivemind.ledger.task;

import org.jspecify.annotations.NullMarked;
