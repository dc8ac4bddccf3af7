package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The answer of a model with the corrections of a person in it. It has no side effects. */
public final class CorrectedAnswer {
    private final Fields fields;
    private final Map<String, AnswerList> lists = new HashMap<>();
    private final Map<String, JsonNode> uncorrected = new HashMap<>();
    private final Map<String, Correction> placed = new LinkedHashMap<>();
    private final Map<String, Applied> applied = new LinkedHashMap<>();
    private final List<Correction> lost = new ArrayList<>();
    private JsonNode answer;
    private long unasked;

    /** @param was the value that has been replaced, which is a missing node if the model gave none */
    public record Applied(JsonNode value, JsonNode was) {
        public boolean changed() {
            return !Answers.same(value, was);
        }
    }

    /** @param model the model's answer, which is an object or an array. It is not changed */
    public CorrectedAnswer(JsonNode model, List<Correction> corrections, Fields fields) {
        this.fields = fields;
        answer = model.deepCopy();
        // An outer value may replace a whole list, so it comes first.
        var byList = new TreeMap<String, List<Correction>>();
        corrections.forEach(one -> byList.computeIfAbsent(one.element().list(), _ -> new ArrayList<>()).add(one));
        byList.forEach((list, some) -> {
            if (list.isEmpty()) {
                some.forEach(correction -> apply("", correction));
            } else {
                applyTo(list, some);
            }
        });
    }

    private void applyTo(String list, List<Correction> corrections) {
        var elements = elements(list);
        var matched = elements.match(corrections);
        matched.keySet().forEach(row -> uncorrected.put(row, Answers.withoutLists(answer.at(row))));
        matched.forEach(this::apply);
        if (elements.exists() || fields.has(list)) {
            var found = Collections.newSetFromMap(new IdentityHashMap<Correction, Boolean>());
            found.addAll(matched.values());
            corrections.stream().filter(correction -> !found.contains(correction)).forEach(lost::add);
        } else {
            unasked += corrections.stream()
                    .flatMap(correction -> correction.values().values().stream())
                    .filter(Correction.Value::changed)
                    .count();
        }
    }

    private void apply(String row, Correction correction) {
        placed.put(row, correction);
        correction.values().forEach((relative, stored) -> {
            var pointer = row + relative;
            var path = correction.element().list() + relative;
            var was = answer.at(pointer);
            if (!was.isMissingNode() || fields.has(path)) {
                var value = Answers.same(stored.value(), was)
                        ? was
                        : fields.convert(path, stored.value(), was).orElse(stored.value());
                if (Answers.same(value, was) || put(pointer, value.deepCopy())) {
                    applied.put(pointer, new Applied(value, was));
                    return;
                }
            }
            unasked += stored.changed() ? 1 : 0;
        });
    }

    /** Sets a value. Returns false if the pointer passes through a value that is no object. */
    private boolean put(String pointer, JsonNode value) {
        if (pointer.isEmpty()) {
            answer = value;
            return true;
        }
        var compiled = JsonPointer.compile(pointer);
        var parent = answer.at(compiled.head());
        if ((parent.isNull() || parent.isMissingNode())
                && put(compiled.head().toString(), JsonNodeFactory.instance.objectNode())) {
            parent = answer.at(compiled.head());
        }
        int index = compiled.last().getMatchingIndex();
        if (parent instanceof ObjectNode object) {
            object.set(compiled.last().getMatchingProperty(), value);
            return true;
        } else if (parent instanceof ArrayNode array && index >= 0 && index < array.size()) {
            array.set(index, value);
            return true;
        }
        return false;
    }

    AnswerList elements(String list) {
        return lists.computeIfAbsent(list, _ -> new AnswerList(answer, list, uncorrected));
    }

    /** Returns the corrections that were applied, by the pointer of their element. */
    Map<String, Correction> placed() {
        return placed;
    }

    public JsonNode json() {
        return answer;
    }

    /** The corrected and the confirmed values, by their JSON pointers. */
    public Map<String, Applied> applied() {
        return applied;
    }

    /** The corrections whose list the task has asked for, but whose element is not in it. */
    public List<Correction> lost() {
        return lost;
    }

    /** Counts the corrected values of fields that the task has not asked for. */
    public long unasked() {
        return unasked;
    }

    /** Whether the person has confirmed a row, and no value is left that they have neither corrected nor confirmed. */
    public boolean isConfirmed() {
        if (placed.values().stream().noneMatch(Correction::confirmed)) {
            return false;
        }
        var open = new ArrayList<String>();
        Answers.leaves(answer, "", (pointer, value) -> {
            if (!value.isNull() && !covers(pointer)) {
                open.add(pointer);
            }
        });
        return open.isEmpty();
    }

    /** Whether the value, or one that contains it, is corrected or confirmed. */
    public boolean covers(String pointer) {
        for (int end = pointer.length(); end >= 0; end = pointer.lastIndexOf('/', end - 1)) {
            if (applied.containsKey(pointer.substring(0, end))) {
                return true;
            }
        }
        return false;
    }
}
