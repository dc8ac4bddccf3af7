/** What all parts of the leader use during a term: the log, waiting for the ledger, settings and metrics. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.term;

import org.jspecify.annotations.NullMarked;
