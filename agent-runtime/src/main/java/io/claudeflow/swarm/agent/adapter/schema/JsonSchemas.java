package io.claudeflow.swarm.agent.adapter.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.llm.LastSchema;
import io.claudeflow.swarm.agent.llm.ProviderSchemas;
import io.claudeflow.swarm.agent.llm.Schemas;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Validates with vertx-json-schema, which fetches no referenced schema from the network. */
public final class JsonSchemas implements Schemas {
    private static final int SHOWN = 5;
    /** Without this, a small model does not know what is wrong, and answers with another date. */
    private static final String SAME_DATE = " (write the same date as YYYY-MM-DD)";
    private static final Set<String> SUMMARIES = Set.of("properties", "patternProperties", "additionalProperties",
            "unevaluatedProperties", "items", "prefixItems", "additionalItems", "unevaluatedItems", "$ref", "anyOf",
            "oneOf", "allOf", "if");

    private static final int MAX_VALIDATORS = 64;

    /** By their schemas, because all items of a task have the same one. */
    private final LruCache<String, Validator> validators = new LruCache<>(MAX_VALIDATORS);
    private final LastSchema<Validator> lastValidator = new LastSchema<>(this::validator);

    /** Makes {@code \w} match letters such as ü, as it does in Pydantic, from which many schemas come. */
    private static JsonNode withUnicodePatterns(JsonNode schema) {
        return ProviderSchemas.changed(schema, part -> {
            if (part.path("pattern").isTextual()) {
                part.put("pattern", "(?U)" + part.path("pattern").asText());
            }
        });
    }

    @Override
    public Optional<String> problem(JsonNode schema, JsonNode value) {
        var violations = violations(schema, value);
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(violations.stream()
                        .limit(SHOWN)
                        .map(one -> "at #" + one.pointer() + ": " + one.message()
                                + (one.message().contains("format \"date\"") ? SAME_DATE : ""))
                        .collect(Collectors.joining("; "))
                        + (violations.size() > SHOWN ? "; and " + (violations.size() - SHOWN) + " more" : ""));
    }

    /** The validator also reports each value around a wrong one. Such a summary is kept only if no other error is at its place or inside it. */
    @Override
    public List<Violation> violations(JsonNode schema, JsonNode value) {
        var all = errors(schema, value);
        if (all.isEmpty()) {
            return List.of();
        }
        var errors = all.stream()
                .map(JsonSchemas::violation)
                .collect(Collectors.partitioningBy(JsonSchemas::isSummary));
        var violations = new ArrayList<>(errors.getOrDefault(false, List.of()));
        var explained = new HashSet<String>();
        violations.forEach(one -> addWithParents(one.pointer(), explained));
        errors.getOrDefault(true, List.of())
                .stream()
                .sorted(Comparator.comparingInt(one -> -one.pointer().length()))
                .forEachOrdered(summary -> {
                    if (!explained.contains(summary.pointer())) {
                        violations.add(summary);
                        addWithParents(summary.pointer(), explained);
                    }
                });
        return violations;
    }

    private static boolean isSummary(Violation error) {
        return SUMMARIES.contains(error.keyword()) || error.message().endsWith("Expected null");
    }

    private static void addWithParents(String pointer, Set<String> pointers) {
        for (int end = pointer.length(); end >= 0; end = pointer.lastIndexOf('/', end - 1)) {
            pointers.add(pointer.substring(0, end));
        }
    }

    private static Violation violation(OutputUnit error) {
        var location = Objects.toString(error.getInstanceLocation(), "").replaceFirst("^#", "");
        var rule = Objects.toString(error.getKeywordLocation(), "");
        var keyword = rule.substring(rule.lastIndexOf('/') + 1);
        var message = String.valueOf(error.getError());
        return new Violation(URLDecoder.decode(location.replace("+", "%2B"), StandardCharsets.UTF_8), keyword, message,
                keyword.equals("type") && message.matches(".*Expected.*(array|object).*"));
    }

    @Override
    public void requireValid(JsonNode schema) {
        var _ = lastValidator.apply(schema);
    }

    private List<OutputUnit> errors(JsonNode schema, JsonNode value) {
        var validator = lastValidator.apply(schema);
        try {
            OutputUnit output;
            // The library does not say that threads may share a validator.
            synchronized (validator) {
                output = validator.validate(new JsonArray("[" + value + "]").getValue(0));
            }
            if (output.getValid()) {
                return List.of();
            }
            return output.getErrors().isEmpty() ? List.of(output) : output.getErrors();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }

    private Validator validator(JsonNode schema) {
        return validators.get(schema.toString(), () -> {
            try {
                var draft = schema.path("$schema").asText().contains("draft-07") ? Draft.DRAFT7 : Draft.DRAFT202012;
                var validator = Validator.create(JsonSchema.of(new JsonObject(withUnicodePatterns(schema).toString())),
                        new JsonSchemaOptions().setDraft(draft)
                                .setBaseUri("https://swarm.invalid/")
                                .setOutputFormat(OutputFormat.Basic));
                // Some mistakes in a schema show only when it is used.
                var _ = validator.validate(new JsonObject());
                return validator;
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
            }
        });
    }
}
