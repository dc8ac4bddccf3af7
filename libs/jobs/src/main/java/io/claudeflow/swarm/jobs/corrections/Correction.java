package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.kit.text.Sha256;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a person has corrected or confirmed in one element of a list, or in the fields outside lists, of one item's content.
 *
 * @param content the SHA-256 of the item's file, row or text
 * @param item the name that the item had, which only serves messages
 * @param values the values by their JSON pointers, which are relative to the element
 * @param confirmed whether the person has confirmed a row, and not only corrected values in it
 * @param copies the names of the duplicate files in whose rows the person has confirmed it
 * @param fingerprint finds documents that are similar to this one; empty if none of the values was found in the document
 */
public record Correction(String content, String item, Element element, SortedMap<String, Value> values,
        boolean confirmed, Set<String> copies, String fingerprint) {
    private static final String ID_PREFIX = "c-";
    private static final int ID_DIGITS = 12;

    public Correction {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        copies = confirmed ? Set.copyOf(copies) : Set.of();
        fingerprint = values.values().stream().allMatch(value -> value.place().isEmpty()) ? "" : fingerprint;
    }

    /**
     * @param was what the model gave; a missing node if that is not known
     * @param changed false if the person has confirmed the model's value
     * @param place where the value stands in its document; empty if that is not known, so that nothing is learned from the value
     */
    public record Value(JsonNode value, JsonNode was, boolean changed, Instant time, String place) {}

    /**
     * Describes an element so that it can be recognized in another answer.
     *
     * @param list the JSON pointer of the list's elements, with a star in place of each index; empty for the fields outside lists
     * @param outer the elements that contain the list, the outermost first, and in the same form
     * @param json the element as the model gave it, without the lists in it
     * @param occurrence the element's index among the equal elements
     * @param copies how many equal elements there were; 0 if that is not known
     * @param lookalikes a digest of each other element that differed only in the person's values, so that such an element is not mistaken for this one
     * @param exactOnly whether there were too many lookalikes to remember, so that only an equal element matches
     */
    public record Element(String list, List<JsonNode> outer, JsonNode json, int occurrence, int copies,
            List<String> lookalikes,
            boolean exactOnly) {
        static final Element NONE = new Element("", List.of(), NullNode.getInstance(), 0, 0, List.of(), false);

        String key() {
            return list.isEmpty()
                    ? ""
                    : list + "\n" + occurrence + "\n" + AnswerList.flat(outer) + AnswerList.flat(List.of(json));
        }
    }

    public static boolean isId(String word) {
        return word.matches(ID_PREFIX + "[0-9a-f]{" + ID_DIGITS + "}");
    }

    /** Returns the ID of one corrected value. */
    public String id(String pointer) {
        return ID_PREFIX + Sha256.hex(content + "\n" + element.key() + "\n" + pointer).substring(0, ID_DIGITS);
    }

    /** Returns the ID of the confirmation, which includes the values that the person has left unchanged. */
    public String confirmationId() {
        return id("confirmed");
    }

    /** Names a value for a person, as in {@code lines[].price}. */
    public String field(String pointer) {
        return CheckWarning.name(element.list() + pointer).replaceAll("(^|\\.)\\*(?=\\.|$)", "[]");
    }

    /** Returns when the last value was corrected or confirmed; the epoch if the correction has no value. */
    public Instant time() {
        return values.values().stream().map(Value::time).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    }

    /** Returns when a person last changed a number or a list of one content; the epoch if that never happened. */
    static Instant lastChangeOfNumbers(List<Correction> corrections) {
        return corrections.stream()
                .flatMap(correction -> correction.values.values().stream())
                .filter(one -> one.changed()
                        && (one.value().isNumber() || one.was().isNumber() || one.value().isContainerNode()))
                .map(Value::time)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Whether a person has changed a number of one content after the last confirmation of a value. */
    public static boolean hasOnlyOutdatedConfirmations(List<Correction> corrections) {
        return corrections.stream()
                .flatMap(correction -> correction.values.values().stream())
                .filter(value -> !value.changed())
                .map(Value::time)
                .max(Comparator.naturalOrder())
                .filter(lastChangeOfNumbers(corrections)::isAfter)
                .isPresent();
    }

    Correction with(SortedMap<String, Value> others, boolean isConfirmed) {
        return new Correction(content, item, element, others, isConfirmed, copies, fingerprint);
    }

    /**
     * Removes a file from the confirmed duplicates. A confirmation in the row of the original does not accept a duplicate, even if that file is a
     * duplicate in a later run.
     */
    public Correction withoutCopy(String first) {
        return new Correction(content, item, element, values, confirmed,
                copies.stream().filter(name -> !name.equals(first)).collect(Collectors.toSet()), fingerprint);
    }

    /** Returns an ID for each value and for the confirmation. The IDs are unique among the corrections of one content. */
    Stream<String> parts() {
        var key = element.key() + "\n";
        return Stream.concat(values.keySet().stream(), confirmed ? Stream.of("confirmed") : Stream.empty())
                .map(part -> key + part);
    }

    boolean isEmpty() {
        return values.isEmpty() && !confirmed;
    }

    /** Two commands can store the same element at once, in different entries. The later value of each field wins. */
    Correction merge(Correction other) {
        var merged = new TreeMap<>(values);
        other.values.forEach((pointer, value) -> merged.merge(pointer, value,
                (first, second) -> first.time().isAfter(second.time()) ? first : second));
        return new Correction(content, item, element, merged, confirmed || other.confirmed,
                Stream.concat(copies.stream(), other.copies.stream()).collect(Collectors.toSet()),
                fingerprint.isEmpty() ? other.fingerprint : fingerprint);
    }
}
