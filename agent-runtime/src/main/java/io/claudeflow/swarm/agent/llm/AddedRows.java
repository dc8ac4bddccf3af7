package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.llm.SuspectedLines.Suspect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the elements that come back for suspected lines into an answer, each at the place of its line. Pure. */
final class AddedRows {
    private final JsonNode answer;
    private final ListSchema schema;
    private final boolean fillsEmpty;
    /** By list and index. They are inserted at the end, because the suspected lines name the places in the answer as it was. */
    private final Map<String, NavigableMap<Integer, List<JsonNode>>> pending = new HashMap<>();
    /** The values of the elements that the answer and the earlier replies have. */
    private final Set<List<String>> known = new HashSet<>();
    /** The lines of the elements of the latest reply. */
    private final Map<JsonNode, Suspect> places = new IdentityHashMap<>();

    /**
     * @param answer an object, which is changed
     * @param fillsEmpty whether the lines are suspected for an empty list, so that any empty list may get them
     */
    AddedRows(JsonNode answer, ListSchema schema, boolean fillsEmpty) {
        this.answer = answer;
        this.schema = schema;
        this.fillsEmpty = fillsEmpty;
        Elements.in(answer).forEach(element -> known.add(key(element)));
    }

    /** The element before a line, inside its groups. */
    JsonNode before(Suspect suspect) {
        JsonNode before = JsonNodeFactory.instance.objectNode();
        for (var field : schema.lists()) {
            var list = field.pointer().toString();
            if ((suspect.list() + "/").startsWith(list + "/")) {
                var one = JsonNodeFactory.instance.arrayNode();
                var element = previous(list, index(list, suspect));
                before = Elements.put(before, field.pointer(),
                        Elements.withLastOnly(element.isMissingNode() ? one : one.add(element)));
            }
        }
        return before;
    }

    private JsonNode previous(String list, int index) {
        var added = pending.getOrDefault(list, new TreeMap<>()).getOrDefault(index, List.of());
        return added.isEmpty() ? answer.at(list).path(index - 1) : added.getLast();
    }

    /** Returns the indexes of the lines that have got an element. */
    BitSet add(JsonNode reply, List<Suspect> shown) {
        var elements = schema.lists().stream().flatMap(list -> Elements.in(reply.at(list.pointer()))).toList();
        var cleared = assign(elements, shown);
        schema.lists().forEach(list -> dropRepeated(reply.at(list.pointer())));
        schema.lists().forEach(list -> add(list.pointer().toString(), reply.at(list.pointer()), shown.getFirst()));
        elements.forEach(element -> known.add(key(element)));
        return cleared;
    }

    private static List<String> key(JsonNode element) {
        return Elements.values(element)
                .entrySet()
                .stream()
                .map(one -> one.getKey() + " "
                        + (one.getValue().isNumber()
                                ? one.getValue().decimalValue().stripTrailingZeros()
                                : one.getValue()))
                .sorted()
                .toList();
    }

    /**
     * Gives each element the first free line among those with the most of its values. An element that the answer has already comes last, and needs
     * more than half of its values there, because it may be from the surroundings.
     */
    private BitSet assign(List<JsonNode> elements, List<Suspect> shown) {
        var byStart = new HashMap<Integer, Integer>();
        var text = new StringBuilder();
        for (int at = 0; at < shown.size(); at++) {
            byStart.put(text.length(), at);
            text.append(shown.get(at).line().excerpt().replace('\n', '\t')).append('\n');
        }
        var lines = new ValueLines(text.toString(), elements);
        var taken = new BitSet();
        places.clear();
        for (var element : elements.stream().sorted(Comparator.comparing(one -> known.contains(key(one)))).toList()) {
            var scores = lines.scores(element);
            int best = scores.values().stream().max(Integer::compare).orElse(0);
            if (2 * best > Elements.values(element).size() || !known.contains(key(element))) {
                scores.entrySet()
                        .stream()
                        .filter(score -> score.getValue() == best)
                        .map(score -> byStart.getOrDefault(score.getKey(), 0))
                        .filter(at -> !taken.get(at)
                                && Elements.isGroup(element) == Elements
                                        .isGroup(answer.at(shown.get(at).list()).path(0)))
                        .findFirst()
                        .ifPresent(at -> {
                            taken.set(at);
                            places.put(element, shown.get(at));
                        });
            }
        }
        return taken;
    }

    /** Drops what the model has taken from the surroundings of the suspected lines. */
    private void dropRepeated(JsonNode value) {
        if (value instanceof ArrayNode list) {
            list.removeIf(element -> placeOf(element) == null
                    && (Elements.isGroup(element) || Elements.isEmpty(element) || known.contains(key(element))));
            list.valueStream().filter(Elements::isGroup).forEach(this::dropRepeated);
        } else {
            value.valueStream().filter(inner -> !inner.path(0).isValueNode()).forEach(this::dropRepeated);
        }
    }

    private void add(String list, JsonNode elements, Suspect first) {
        var place = first;
        for (var element : elements) {
            var own = placeOf(element);
            place = own == null ? place : own;
            int index = index(list, place);
            var added = pending.computeIfAbsent(list, _ -> new TreeMap<>())
                    .computeIfAbsent(index, _ -> new ArrayList<>());
            if (!Elements.isGroup(element)) {
                if (own != null || !hasNear(list, index, element)) {
                    added.add(element);
                }
            } else if (!continues(previous(list, index), element)) {
                // The first rows of a group follow the last row of the group before it.
                if (Elements.compare(answer.at(list).path(index), element).agrees()) {
                    addInside(list + "/" + index, element, place);
                } else {
                    added.add(element);
                }
            } else if (added.isEmpty()) {
                addInside(list + "/" + (index - 1), element, place);
            } else {
                extend(added.getLast(), element);
            }
        }
    }

    /** Adds the rest of a group that an earlier reply has begun. */
    private static void extend(JsonNode group, JsonNode rest) {
        rest.forEachEntry((name, value) -> {
            if (Elements.isEmpty(group.path(name)) && group instanceof ObjectNode object) {
                object.set(name, value);
            } else if (group.path(name) instanceof ArrayNode list && value.path(0).isObject()) {
                value.forEach(list::add);
            } else if (value.isObject()) {
                extend(group.path(name), value);
            }
        });
    }

    private static boolean continues(JsonNode before, JsonNode group) {
        return before.isObject() && Elements.compare(before, group).conflicts() == 0;
    }

    private void addInside(String pointer, JsonNode group, Suspect place) {
        if (answer.at(pointer) instanceof ObjectNode own) {
            group.forEachEntry((name, value) -> {
                var inner = pointer + JsonPointer.empty().appendProperty(name);
                if (Elements.isEmpty(own.path(name)) && !Elements.isEmpty(value) && !pending.containsKey(inner)) {
                    own.set(name, value);
                } else if (value.path(0).isObject() && own.path(name).isArray()) {
                    add(inner, value, place);
                } else if (value.isObject()) {
                    addInside(inner, value, place);
                }
            });
        }
    }

    private @Nullable Suspect placeOf(JsonNode element) {
        return Stream.concat(Stream.of(element), Elements.in(element))
                .filter(places::containsKey)
                .findFirst()
                .map(places::get)
                .orElse(null);
    }

    /** Whether the model has only given a neighbour of the line in other words. */
    private boolean hasNear(String list, int index, JsonNode element) {
        return Stream.of(index - 1, index).anyMatch(at -> Elements.compare(answer.at(list).path(at), element).agrees());
    }

    /** Where an element from that line belongs in a list. A new group follows the group that has the line before it. */
    private int index(String list, Suspect suspect) {
        if (suspect.list().equals(list)) {
            return suspect.line().index();
        } else if (suspect.list().startsWith(list + "/")) {
            return Integer.parseInt(suspect.list().substring(list.length() + 1).replaceFirst("/.*", "")) + 1;
        }
        boolean laterGroup = suspect.list().replaceAll("/\\d+/", "//").equals(list.replaceAll("/\\d+/", "//"));
        return laterGroup ? 0 : answer.at(list).size();
    }

    /** Call it once, after the last reply. */
    JsonNode answer() {
        // The pointer of an inner list holds only until its outer list has changed.
        pending.entrySet()
                .stream()
                .sorted(Map.Entry.comparingByKey((one, other) -> other.length() - one.length()))
                .forEach(entry -> insert(entry.getKey(), entry.getValue()));
        return answer;
    }

    private void insert(String pointer, NavigableMap<Integer, List<JsonNode>> added) {
        // A list without suspected lines would get its elements from the surroundings, and so only some of them.
        if (fillsEmpty && answer.at(pointer).isEmpty()) {
            var list = JsonNodeFactory.instance.arrayNode();
            added.values().forEach(list::addAll);
            if (list.path(0).isObject()) {
                Elements.put(answer, JsonPointer.compile(pointer), list);
            }
        } else if (answer.at(pointer) instanceof ArrayNode list && !list.isEmpty()) {
            var old = list.valueStream().toList();
            list.removeAll();
            for (int at = 0; at <= old.size(); at++) {
                list.addAll(added.getOrDefault(at, List.of())).addAll(old.subList(at, Math.min(at + 1, old.size())));
            }
        }
    }
}
