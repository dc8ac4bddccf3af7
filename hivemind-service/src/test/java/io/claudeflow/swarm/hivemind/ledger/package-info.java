/** Tests of the leader's view of the ledger. */
@NullMarked
package io.claudeflow.swarm.hivemind.ledger;

import org.jspecify.annotations.NullMarked;
