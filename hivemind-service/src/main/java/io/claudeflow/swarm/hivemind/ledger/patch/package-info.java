/** The rules of a vote on patches. No I/O. */
@NullMarked
package io.claudeflow.swarm.hivemind.ledger.patch;

import org.jspecify.annotations.NullMarked;
