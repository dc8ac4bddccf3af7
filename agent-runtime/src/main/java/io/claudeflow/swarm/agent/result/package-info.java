/**
 * Results that are longer than the ledger allows: the full text goes to the shared memory, if there is one, and the ledger gets head and
 * tail. The port {@link io.claudeflow.swarm.agent.result.ResultStore} stores the full text.
 */
@NullMarked
package io.claudeflow.swarm.agent.result;

import org.jspecify.annotations.NullMarked;
