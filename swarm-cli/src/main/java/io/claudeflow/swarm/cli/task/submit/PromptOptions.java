package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for a prompt and its budget, which {@code swarm task submit} and both jobs have. */
public final class PromptOptions {
    @Option(names = "--prompt", paramLabel = "TEXT", description = "A prompt for the swarm's language model, instead of a script; - reads it from standard input.")
    public @Nullable String prompt;
    @Mixin
    public BudgetOptions budget = new BudgetOptions();

    /**
     * Returns the prompt, or null if there is none. Call it once, because it may read standard input.
     *
     * @param stdin whether standard input is appended; null: only the prompt {@code -} reads standard input
     */
    public @Nullable String text(@Nullable Boolean stdin, CommandContext context) {
        if (!Objects.requireNonNullElse(stdin, "-".equals(prompt))) {
            return prompt;
        }
        if (prompt == null) {
            throw new SwarmException(ErrorCode.INVALID, "--stdin needs --prompt");
        }
        var input = ScriptFile.standardInput(context,
                "save it as a file among the inputs, and name that in the prompt");
        require(!input.isBlank(), "standard input is empty, so the prompt would lack its text");
        return prompt.equals("-") ? input : prompt + "\n\n" + input;
    }
}
