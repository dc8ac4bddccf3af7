package io.claudeflow.swarm.jobs.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link TaskRequest} for a language model.
 *
 * @param prompt null: the task is no prompt
 * @param names the swarm's models for the task, the cheapest first; empty: the swarm's default
 * @param approve the tools whose calls wait for a person
 * @param schema the JSON Schema of the answer; null: the answer is free text
 * @param split whether the schema describes one of several records of an item, and not the whole answer
 * @param flex whether the calls use the flex tier; null: they do not, unless the task is a copy of one that does
 */
public record ModelRequest(@Nullable String prompt, List<String> names, List<String> tools, List<String> approve,
        @Nullable Integer turns, @Nullable Long tokens, @Nullable BigDecimal maxCost, @Nullable JsonNode schema,
        boolean split, @Nullable Boolean flex) {
    public static final BigDecimal LEAST_COST = new BigDecimal("0.000001");
    private static final BigDecimal MOST_COST = BigDecimal.valueOf(1_000_000);

    public ModelRequest {
        names = List.copyOf(names);
        tools = List.copyOf(tools);
        approve = List.copyOf(approve);
        schema = schema == null ? null : schema.deepCopy();
    }

    /** Collects the fields of a {@link ModelRequest}. One thread uses a builder. */
    public static final class Builder {
        public @Nullable String prompt;
        public List<String> names = List.of();
        public List<String> tools = List.of();
        public List<String> approve = List.of();
        public @Nullable Integer turns;
        public @Nullable Long tokens;
        public @Nullable BigDecimal maxCost;
        public @Nullable JsonNode schema;
        public boolean split;
        public @Nullable Boolean flex;

        public ModelRequest build() {
            return new ModelRequest(prompt, names, tools, approve, turns, tokens, maxCost, schema, split, flex);
        }
    }

    ModelRequest withNames(List<String> models) {
        return new ModelRequest(prompt, models, tools, approve, turns, tokens, maxCost, schema, split, flex);
    }

    /** Throws Invalid if the amount cannot be the limit of a task's cost. */
    public static void checkMaxCost(@Nullable BigDecimal amount) {
        require(amount == null || isMaxCost(amount),
                "--max-cost needs an amount from 0.000001 to 1000000, such as 2.50");
    }

    public static boolean isMaxCost(BigDecimal amount) {
        return amount.compareTo(LEAST_COST) >= 0 && amount.compareTo(MOST_COST) <= 0;
    }

    boolean given() {
        return prompt != null;
    }

    void addTo(ObjectNode spec, TaskBudget budget) {
        if (flex != null) {
            spec.put("flex", flex);
        }
        approve.forEach(tool -> spec.withArrayProperty("approve").add(tool));
        if (turns != null || !budget.equals(TaskBudget.NONE)) {
            spec.putObject("budget")
                    .put("turns", turns)
                    .put("tokens", budget.tokens())
                    .put("cost", budget.cost())
                    .removeNulls();
        }
    }

    /** Returns the schema of an item's whole answer, or null if the answer is free text. Throws Invalid. */
    @Nullable
    JsonNode wholeSchema() {
        require(schema == null || given(), "--answer needs --prompt");
        require(schema == null || Stream.of("type", "properties", "enum", "const", "anyOf", "oneOf", "allOf", "$ref")
                .anyMatch(schema::has),
                "--answer needs a JSON Schema such as {\"type\": \"object\", \"required\": [\"amount\"]}");
        require(schema == null || !split || !schema.path("type").asText().equals("array"),
                "--split needs the schema of one record, and that of --answer is a list already; leave --split out, and add: --explode .");
        return schema == null || !split ? schema : AnswerSchema.ofRecords(schema);
    }
}
