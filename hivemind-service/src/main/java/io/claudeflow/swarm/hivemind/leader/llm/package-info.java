/** What the leader does for the model gateway: budgets, rate limits and approvals. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.llm;

import org.jspecify.annotations.NullMarked;
