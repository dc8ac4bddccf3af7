package io.claudeflow.swarm.agent.result;

/**
 * A result as it is stored in the ledger.
 *
 * @param value     at most 64 KiB of UTF-8
 * @param truncated only head and tail of the result are in {@code value}
 */
public record InlineResult(String value, boolean truncated) {}
