package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Walks an answer together with its JSON Schema, and lists the values that are looked up. */
final class AnswerValues {
    private static final Pattern INDEX = Pattern.compile("/\\d+(?=/|$)");

    private final JsonNode root;
    private final List<Value> values = new ArrayList<>();

    /**
     * @param element the pointer of the innermost element of an array that has the value; empty: it is in no array
     * @param anySign the terms, and those of the amount with the other sign
     */
    record Value(String pointer, String element, List<Term> terms, List<Term> anySign) {
        Value(String pointer, String element, List<Term> terms) {
            this(pointer, element, terms, Stream.concat(terms.stream(), Term.amount(terms)
                    .stream()
                    .flatMap(amount -> Stream.of(amount, amount.negate()))
                    .map(Term.Amount::new)).distinct().toList());
        }

        /** The pointer relative to the element. */
        String field() {
            return pointer.substring(element.length());
        }

        boolean isText() {
            return terms.getFirst() instanceof Term.Words;
        }

        boolean isNumber() {
            return Term.amount(terms).isPresent();
        }

        boolean isZeroOrOne() {
            return Term.amount(terms)
                    .filter(amount -> amount.signum() == 0 || amount.equals(BigDecimal.ONE))
                    .isPresent();
        }

        boolean isDate() {
            return terms.getFirst() instanceof Term.Day;
        }

        Value withAnySign() {
            return new Value(pointer, element, anySign, anySign);
        }
    }

    private AnswerValues(JsonNode root) {
        this.root = root;
    }

    static List<Value> of(JsonNode answer, JsonNode schema) {
        var walk = new AnswerValues(schema);
        walk.visit(answer, Stream.of(schema), "", "");
        return walk.values;
    }

    /** Returns the values of each list. The lists that the elements of another list have in the same field count as one. */
    static List<List<Value>> byList(List<Value> values) {
        return List.copyOf(values.stream()
                .filter(value -> !value.element().isEmpty())
                .collect(Collectors.groupingBy(value -> starred(value.element()), LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    /** Puts a star in place of each index of a JSON pointer. */
    static String starred(String pointer) {
        return INDEX.matcher(pointer).replaceAll("/*");
    }

    /** Whether it has nothing but nulls and blank strings. */
    static boolean isEmpty(JsonNode answer) {
        return answer.isContainerNode()
                ? answer.valueStream().allMatch(AnswerValues::isEmpty)
                : answer.isNull() || answer.asText().isBlank();
    }

    private void visit(JsonNode value, Stream<JsonNode> declared, String pointer, String element) {
        Set<JsonNode> schemas = Collections.newSetFromMap(new IdentityHashMap<>());
        declared.forEach(schema -> expand(schema, schemas));
        if (schemas.stream().anyMatch(schema -> excludes(schema, value))) {
            return;
        }
        if (value.isObject()) {
            value.forEachEntry((name, child) -> visit(child, schemas.stream().map(schema -> ofProperty(schema, name)),
                    pointer + JsonPointer.empty().appendProperty(name), element));
        } else if (value.isArray()) {
            IntStream.range(0, value.size())
                    .forEach(index -> visit(value.path(index), schemas.stream().map(schema -> ofElement(schema, index)),
                            pointer + "/" + index, pointer + "/" + index));
        } else {
            var terms = ValueTerms.of(value);
            if (!terms.isEmpty()) {
                values.add(new Value(pointer, element, terms));
            }
        }
    }

    /** Adds the schema, its alternatives and what it refers to. */
    private void expand(JsonNode schema, Set<JsonNode> schemas) {
        if (schema.isObject() && schemas.add(schema)) {
            var target = schema.path("$ref").asText();
            if (target.equals("#") || target.startsWith("#/")) {
                expand(root.at(target.substring(1)), schemas);
            }
            Stream.of("allOf", "anyOf", "oneOf")
                    .flatMap(keyword -> schema.path(keyword).valueStream())
                    .forEach(part -> expand(part, schemas));
        }
    }

    private static boolean excludes(JsonNode schema, JsonNode value) {
        return !schema.path(Lookup.KEYWORD).asBoolean(true)
                || Stream.concat(Stream.of(schema.path("const")), schema.path("enum").valueStream())
                        .anyMatch(choice -> choice.isNumber() && value.isNumber()
                                ? choice.decimalValue().compareTo(value.decimalValue()) == 0
                                : choice.equals(value));
    }

    private static JsonNode ofProperty(JsonNode schema, String name) {
        return schema.path("properties").has(name)
                ? schema.path("properties").path(name)
                : schema.path("additionalProperties");
    }

    private static JsonNode ofElement(JsonNode schema, int index) {
        var tuple = schema.path(schema.has("prefixItems") ? "prefixItems" : "items");
        return tuple.has(index) ? tuple.path(index) : schema.path("items");
    }
}
