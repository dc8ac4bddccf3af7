package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates the answer of an item. A single value that breaks a rule does not fail the item, because its other values are paid for, and a person can
 * correct a cell. The answer has to have the structure of the schema. Each attempt has its own, on one thread.
 */
public final class ItemSchemas implements Schemas {
    private static final Set<String> LIMITS_OF_COLLECTIONS = Set.of("minItems", "maxItems", "uniqueItems",
            "minProperties", "maxProperties");
    private static final Pattern IN_A_LIST = Pattern.compile("/\\d+(/|$)");

    private final Schemas strict;
    /** The last schema and a value that fits it. One answer is checked several times on its way to the result. */
    private List<JsonNode> fitting = List.of();

    public ItemSchemas(Schemas strict) {
        this.strict = strict;
    }

    @Override
    public void requireValid(JsonNode schema) {
        strict.requireValid(schema);
    }

    @Override
    public Optional<String> problem(JsonNode schema, JsonNode value) {
        return violations(schema, value).isEmpty() ? Optional.empty() : strict.problem(schema, value);
    }

    @Override
    public List<Violation> violations(JsonNode schema, JsonNode value) {
        if (fitting.equals(List.of(schema, value))) {
            return List.of();
        }
        var violations = strict.violations(schema, value);
        fitting = violations.isEmpty() ? List.of(schema, value.deepCopy()) : fitting;
        return violations;
    }

    @Override
    public boolean tolerates(JsonNode schema, JsonNode answer) {
        return answer.isContainerNode()
                && violations(schema, answer).stream().allMatch(violation -> keepsStructure(violation, answer));
    }

    private static boolean keepsStructure(Violation violation, JsonNode answer) {
        var value = answer.at(violation.pointer());
        return value.isContainerNode()
                ? LIMITS_OF_COLLECTIONS.contains(violation.keyword())
                        || violation.keyword().equals("required") && IN_A_LIST.matcher(violation.pointer()).find()
                : value.isNull() || !violation.needsStructure();
    }
}
