package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a prompt and its budget, which {@code swarm task submit} and both jobs have. */
public final class PromptOptions {
    @Option(names = "--prompt", paramLabel = "TEXT", description = "A prompt for the swarm's language model, instead of a script; - reads it from standard input.")
    public @Nullable String prompt;
    @Option(names = "--tokens", paramLabel = "N", description = "The budget of the whole task, or of each repository or issue. No call starts once it is spent, so the last ones can exceed it. Default for a prompt: 1,000,000 for each candidate, or more for many items.")
    public @Nullable Long tokens;
    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "The same for what the calls cost, with cached tokens at their price. It needs the prices of the task's models, and replaces the default of --tokens.")
    public @Nullable BigDecimal maxCost;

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

    /** Reads the file of {@code --answer}. Returns null if none is named, and throws Invalid. */
    public static @Nullable JsonNode readSchema(@Nullable String file, Caller caller) {
        if (file == null) {
            return null;
        }
        try {
            return Json.read(ScriptFile.text(file, caller.read(file, 1 << 20)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--answer: " + file + " is not JSON: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }
}
