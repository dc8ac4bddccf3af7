/**
 * What the leader does for the model gateway: budgets, rate limits and approvals. {@code CallExchanges} talks to the gateways, and {@code CallAdmission}
 * decides about their calls. Threads: confined to the leader's context.
 */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.llm;

import org.jspecify.annotations.NullMarked;
