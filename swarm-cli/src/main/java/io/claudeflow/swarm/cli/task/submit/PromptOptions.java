package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of a {@link TaskRequest} for a language model. */
public final class PromptOptions {
    @Option(names = "--prompt", paramLabel = "TEXT", description = "A prompt for the swarm's language model, instead of a script; - reads it from standard input.")
    public @Nullable String prompt;

    /** For a job, {@code JobRunner} sets them before the task is built. They are empty if the swarm has one default model, which the job uses. */
    @Option(names = "--model", paramLabel = "NAME", description = "One of the swarm's models. May be repeated, the cheapest first, for candidates that take turns; other steps use the last. Default: the swarm's.")
    public List<String> names = List.of();

    @Option(names = "--stdin", negatable = true, description = "Append standard input to the prompt. With --no-stdin it is never read.")
    public @Nullable Boolean stdin;

    @Option(names = "--tool", paramLabel = "NAME", description = "A tool that the model may use, such as shell, files or memory; may be repeated.")
    public List<String> tools = List.of();

    @Option(names = "--approve", paramLabel = "TOOL", description = "Each call of this tool waits for 'swarm task approve'; may be repeated.")
    public List<String> approve = List.of();

    @Option(names = "--turns", paramLabel = "N", description = "The most answers of the model in each conversation. Default: 40, and 200 with a shell and inputs.")
    public @Nullable Integer turns;

    @Option(names = "--tokens", paramLabel = "N", description = "The budget of the whole task, or of each repository or issue. No call starts once it is spent, so the last ones can exceed it. Default for a prompt: 1,000,000 for each candidate, or more for many items.")
    public @Nullable Long tokens;

    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "The same for what the calls cost, with cached tokens at their price. It needs the prices of the task's models, and replaces the default of --tokens.")
    public @Nullable BigDecimal maxCost;

    @Option(names = "--answer", paramLabel = "FILE", description = "The JSON Schema that the answer to the prompt has to fit.")
    public @Nullable String schemaFile;

    /** The same schema, for a caller that has no file. */
    public @Nullable JsonNode schema;

    /** Whether the schema describes one of several records of an item, and not the whole answer. */
    public boolean split;

    boolean given() {
        return prompt != null;
    }

    /** Null: the task is no prompt. Call it once. */
    @Nullable
    String text(CommandContext context) {
        if (!readsInput()) {
            return prompt;
        }
        if (prompt == null) {
            throw new SwarmException(ErrorCode.INVALID, "--stdin needs --prompt");
        }
        var input = ScriptFile.standardInput("save it as a file among the inputs, and name that in the prompt");
        require(!input.isBlank(), "standard input is empty, so the prompt would lack its text");
        return prompt.equals("-") ? input : prompt + "\n\n" + input;
    }

    private boolean readsInput() {
        return Objects.requireNonNullElse(stdin, "-".equals(prompt));
    }

    /** It reads nothing, because the input may be that of a loop around the command. */
    void hintAtUnreadInput(Terminal terminal) {
        if (prompt != null && stdin == null && !readsInput() && StandardInput.mayHaveData()) {
            terminal.warn(
                    "standard input is not sent to the model; --stdin appends it to the prompt, and --no-stdin hides this warning");
        }
    }

    void addTo(ObjectNode spec, TaskBudget budget) {
        approve.forEach(tool -> spec.withArrayProperty("approve").add(tool));
        if (turns != null || !budget.equals(TaskBudget.NONE)) {
            spec.putObject("budget")
                    .put("turns", turns)
                    .put("tokens", budget.tokens())
                    .put("cost", budget.cost())
                    .removeNulls();
        }
    }

    /** Null: the answer is free text. Throws Invalid. */
    @Nullable
    JsonNode readSchema(CommandContext context) {
        var read = schemaFile == null ? schema : json(context, schemaFile);
        require(read == null || given(), "--answer needs --prompt");
        require(read == null || Stream.of("type", "properties", "enum", "const", "anyOf", "oneOf", "allOf", "$ref")
                .anyMatch(read::has),
                "--answer needs a JSON Schema such as {\"type\": \"object\", \"required\": [\"amount\"]}");
        require(read == null || !split || !read.path("type").asText().equals("array"),
                "--split needs the schema of one record, and that of --answer is a list already; leave --split out, and add: --explode .");
        return read == null || !split ? read : AnswerSchema.ofRecords(read);
    }

    private static JsonNode json(CommandContext context, String file) {
        try {
            return Json.read(ScriptFile.text(file, context.read(file, 1 << 20)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--answer: " + file + " is not JSON: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }
}
