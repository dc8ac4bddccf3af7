package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The elements of one list of an answer, among which a correction searches for the element that it belongs to. That is the equal element, or else the
 * only element whose other values are the same. An uncertain match counts as no match, because a correction in the wrong row is worse than a correction
 * that is reported as lost.
 */
final class ElementList {
    private static final int MAX_LOOKALIKES = 20;
    private static final String NULL = "null";

    /** @param flat the canonical values by their pointers */
    private record Row(int position, String pointer, JsonNode json, SortedMap<String, String> flat) {}

    private final String list;
    private final List<JsonNode> outer;
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Set<String> fields = new TreeSet<>();
    private final Map<List<String>, Map<List<String>, List<Row>>> indexes = new HashMap<>();

    /** @param outer the elements that contain the list, the outermost first */
    ElementList(String list, List<JsonNode> outer) {
        this.list = list;
        this.outer = outer;
    }

    void add(String pointer, JsonNode json) {
        var row = new Row(rows.size(), pointer, json, flat(json));
        rows.put(pointer, row);
        fields.addAll(row.flat().keySet());
    }

    static SortedMap<String, String> flat(JsonNode element) {
        var flat = new TreeMap<String, String>();
        Answers.leaves(element, "", (pointer, value) -> flat.put(pointer, Answers.canonical(value)));
        return flat;
    }

    /** Describes the element so that a correction with these values can find it in another answer. */
    Correction.Element describe(String pointer, SortedMap<String, Correction.Value> values) {
        var row = Objects.requireNonNull(rows.get(pointer));
        var equal = having(row.flat(), row.flat().keySet());
        var lookalikes = new HashMap<String, Row>();
        for (var compared : otherFields(row.flat(), values)) {
            having(row.flat(), compared).stream()
                    .limit(MAX_LOOKALIKES + 2)
                    .forEach(other -> lookalikes.put(other.pointer(), other));
        }
        lookalikes.remove(pointer);
        boolean tooMany = lookalikes.size() > MAX_LOOKALIKES;
        return new Correction.Element(list, outer, row.json(),
                Collections.binarySearch(equal, row, Comparator.comparingInt(Row::position)), equal.size(),
                tooMany
                        ? List.of()
                        : lookalikes.values()
                                .stream()
                                .map(other -> digest(other, row.flat().keySet()))
                                .sorted()
                                .toList(),
                tooMany);
    }

    /** Returns the corrections that match an element, by the pointer of that element. */
    Map<String, Correction> match(List<Correction> corrections) {
        var matched = new LinkedHashMap<String, Correction>();
        var open = new ArrayList<Correction>();
        for (var correction : corrections) {
            var row = unchanged(correction.element());
            if (row.isEmpty() || matched.putIfAbsent(row.get().pointer(), correction) != null) {
                open.add(correction);
            }
        }
        var exact = Set.copyOf(matched.keySet());
        for (var correction : open) {
            changed(correction, exact, matched.keySet()).ifPresent(row -> matched.put(row.pointer(), correction));
        }
        return matched;
    }

    private Optional<Row> unchanged(Correction.Element element) {
        var flat = flat(element.json());
        // An element that comes from a workbook has no number of copies, and lacks its empty fields.
        var equal = element.copies() == 0 ? having(flat, fields) : List.<Row>of();
        if (equal.isEmpty()) {
            equal = having(flat, common(flat.keySet()));
        }
        boolean certain = element.copies() == 0 || equal.size() >= element.copies();
        return certain && element.occurrence() < equal.size()
                ? Optional.of(equal.get(element.occurrence()))
                : Optional.empty();
    }

    private Optional<Row> changed(Correction correction, Set<String> exact, Set<String> taken) {
        var element = correction.element();
        var flat = flat(element.json());
        var corrected = new TreeMap<>(flat);
        correction.values().forEach((pointer, value) -> corrected.put(pointer, Answers.canonical(value.value())));
        var groups = new ArrayList<List<Row>>();
        groups.add(having(corrected, common(corrected.keySet())));
        if (!element.exactOnly()) {
            otherFields(flat, correction.values()).forEach(compared -> groups.add(having(flat, compared)));
        }
        for (var group : groups) {
            if (group.size() > MAX_LOOKALIKES + 1) {
                continue;
            }
            var known = new ArrayList<>(element.lookalikes());
            var candidates = new ArrayList<Row>();
            // An element that another correction has matched cannot be the element of this correction, so such elements are counted against the
            // lookalikes first.
            group.stream()
                    .filter(row -> exact.contains(row.pointer()))
                    .forEach(row -> known.remove(digest(row, flat.keySet())));
            for (var row : group) {
                if (!exact.contains(row.pointer()) && !known.remove(digest(row, flat.keySet()))
                        && !taken.contains(row.pointer())) {
                    candidates.add(row);
                }
            }
            if (candidates.stream().map(Row::flat).distinct().count() == 1
                    && (group == groups.getFirst() || !mayBeAnother(element, candidates, group))) {
                return Optional.of(candidates.getFirst());
            }
        }
        return Optional.empty();
    }

    /** Whether a candidate could be a lookalike whose value has changed. That is possible if one of the lookalikes is missing too. */
    private static boolean mayBeAnother(Correction.Element element, List<Row> candidates, List<Row> group) {
        var flat = flat(element.json());
        var own = digest(new Row(0, "", element.json(), flat), flat.keySet());
        var gone = new ArrayList<>(element.lookalikes());
        group.stream().filter(row -> !candidates.contains(row)).forEach(row -> gone.remove(digest(row, flat.keySet())));
        return gone.stream().anyMatch(digest -> !digest.equals(own));
    }

    /**
     * Returns the sets of fields that identify the element. The first set has all fields except the corrected ones, and each further set also lacks one
     * confirmed field.
     */
    private List<List<String>> otherFields(SortedMap<String, String> flat, SortedMap<String, Correction.Value> values) {
        var others = new ArrayList<>(common(flat.keySet()));
        values.forEach(
                (pointer, value) -> others.removeIf(field -> value.changed() && Answers.isWithin(field, pointer)));
        var sets = new ArrayList<List<String>>(List.of(others));
        for (var confirmed : others) {
            if (values.containsKey(confirmed)) {
                sets.add(others.stream().filter(field -> !field.equals(confirmed)).toList());
            }
        }
        // Empty cells identify nothing.
        sets.removeIf(set -> set.stream().allMatch(field -> NULL.equals(flat.get(field))));
        return sets;
    }

    /** Returns the fields that both the stored element and this list have, because a later command may ask for other fields. */
    private List<String> common(Set<String> stored) {
        return stored.stream().filter(fields::contains).toList();
    }

    private List<Row> having(Map<String, String> flat, Collection<String> compared) {
        if (compared.isEmpty() && !flat.isEmpty()) {
            return List.of();
        }
        return indexes.computeIfAbsent(List.copyOf(compared), named -> {
            var index = new HashMap<List<String>, List<Row>>();
            rows.values()
                    .forEach(row -> index.computeIfAbsent(key(row.flat(), named), _ -> new ArrayList<>()).add(row));
            return index;
        }).getOrDefault(key(flat, compared), List.of());
    }

    private static List<String> key(Map<String, String> flat, Collection<String> compared) {
        return compared.stream().map(field -> flat.getOrDefault(field, NULL)).toList();
    }

    private static String digest(Row row, Set<String> compared) {
        return Sha256.hex(String.join("\0", key(row.flat(), new TreeSet<>(compared)))).substring(0, 8);
    }
}
