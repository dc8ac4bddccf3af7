package io.claudeflow.swarm.hivemind.leader.callers;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a token.
 *
 * @param submitter the account that its tasks count for
 * @param agentUid  null: a person
 * @param podUid    of the agent, else null
 * @param expires   when the token does
 */
public record CallerIdentity(String submitter, @Nullable String agentUid, @Nullable String podUid, Instant expires) {}
