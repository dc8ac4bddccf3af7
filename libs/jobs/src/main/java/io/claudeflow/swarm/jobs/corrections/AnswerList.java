package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All elements at one path of an answer. If the list is inside another list, a correction searches only the outer element in which it was made. */
final class AnswerList {
    private final String list;
    private final Map<String, JsonNode> uncorrected;
    private final Map<Map<String, String>, ElementList> byOuter = new LinkedHashMap<>();
    private final Map<String, ElementList> byElement = new HashMap<>();
    private boolean exists;

    /**
     * @param list the pointer of the elements, with a star in place of each index
     * @param uncorrected the original forms of the elements that have been corrected already, by their pointers
     */
    AnswerList(JsonNode answer, String list, Map<String, JsonNode> uncorrected) {
        this.list = list;
        this.uncorrected = uncorrected;
        collect(answer, "", list, List.of());
    }

    private void collect(JsonNode value, String pointer, String rest, List<JsonNode> outer) {
        int end = Answers.endOfStep(rest, 0);
        var step = rest.substring(0, end);
        if (value.isObject() && end < rest.length()) {
            collect(value.at(step), pointer + step, rest.substring(end), outer);
        } else if (value.isArray() && step.equals("/*") && end < rest.length()) {
            for (int at = 0; at < value.size(); at++) {
                collect(value.get(at), pointer + "/" + at, rest.substring(end),
                        Stream.concat(outer.stream(), Stream.of(element(value, pointer, at))).toList());
            }
        } else if (value.isArray() && step.equals("/*")) {
            exists = true;
            var elements = byOuter.computeIfAbsent(flat(outer), _ -> new ElementList(list, outer));
            for (int at = 0; at < value.size(); at++) {
                elements.add(pointer + "/" + at, element(value, pointer, at));
                byElement.put(pointer + "/" + at, elements);
            }
        }
    }

    private JsonNode element(JsonNode array, String pointer, int at) {
        return Objects.requireNonNullElseGet(uncorrected.get(pointer + "/" + at),
                () -> Answers.withoutLists(array.get(at)));
    }

    static SortedMap<String, String> flat(List<JsonNode> outer) {
        var flat = new TreeMap<String, String>();
        for (int at = 0; at < outer.size(); at++) {
            Answers.leaves(outer.get(at), "/" + at, (pointer, value) -> {
                if (!value.isNull()) {
                    flat.put(pointer, Answers.canonical(value));
                }
            });
        }
        return flat;
    }

    /** Whether the answer has this list, even if it is empty. */
    boolean exists() {
        return exists;
    }

    /** Describes the element so that a correction with these values can find it in another answer. */
    Correction.Element describe(String pointer, SortedMap<String, Correction.Value> values) {
        return Objects.requireNonNull(byElement.get(pointer)).describe(pointer, values);
    }

    /** Returns the corrections that match an element, by the pointer of that element. */
    Map<String, Correction> match(List<Correction> corrections) {
        var homes = new HashMap<Map<String, String>, Optional<ElementList>>();
        var groups = new LinkedHashMap<ElementList, List<Correction>>();
        for (var correction : corrections) {
            homes.computeIfAbsent(flat(correction.element().outer()), this::home)
                    .ifPresent(home -> groups.computeIfAbsent(home, _ -> new ArrayList<>()).add(correction));
        }
        var matched = new LinkedHashMap<String, Correction>();
        groups.forEach((elements, some) -> matched.putAll(elements.match(some)));
        return matched;
    }

    /** Returns the list in the equal outer element, or else in the only outer element that differs in at most one value. */
    private Optional<ElementList> home(Map<String, String> outer) {
        var home = byOuter.get(outer);
        for (int allowed = 0; home == null && allowed <= 1; allowed++) {
            int most = allowed;
            var near = byOuter.entrySet().stream().filter(one -> differences(outer, one.getKey()) <= most).toList();
            home = near.size() == 1 ? near.getFirst().getValue() : null;
        }
        return Optional.ofNullable(home);
    }

    private static long differences(Map<String, String> stored, Map<String, String> present) {
        return stored.entrySet().stream().filter(one -> !one.getValue().equals(present.get(one.getKey()))).count();
    }
}
