package io.claudeflow.swarm.cli.task.submit;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The limits of what a task may spend, which {@code swarm task submit}, {@code swarm task retry} and both jobs have. */
public final class BudgetOptions {
    @Option(names = "--tokens", paramLabel = "N", description = "The budget of the whole task, or of each repository or issue. No call starts once it is spent, so the last ones can exceed it. Default for a prompt: 1,000,000 for each candidate, or more for many items.")
    public @Nullable Long tokens;
    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "The same for what the calls cost, with cached tokens at their price. It needs the prices of the task's models, and replaces the default of --tokens.")
    public @Nullable BigDecimal maxCost;

    @Option(names = "--flex", negatable = true, description = "Pay half the price in the flex tier of OpenAI or Gemini, where a call may take 15 minutes.")
    public @Nullable Boolean flex;
}
