package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where the values of an item's answer were found. Its JSON is a stored format, and a part of the HTTP API.
 *
 * @param status {@link #FOUND}, {@link #TO_CHECK} or {@link #NOT_CHECKED}
 * @param values by their JSON pointers into the answer
 * @param content the SHA-256 of the item's file, row or text, in hexadecimal; null: an agent of release 0.5.0 has looked the values up
 * @param doubts why the item is to check as a whole, such as a list that seems to lack rows; null: there is no such reason
 */
public record ItemSources(String status, Map<String, Value> values, @Nullable String content,
        @Nullable List<String> doubts) {
    public static final String FOUND = "found";
    public static final String TO_CHECK = "toCheck";
    public static final String NOT_CHECKED = "notChecked";
    /** The sources of an item in which nothing was looked up. */
    public static final ItemSources NONE = new ItemSources(NOT_CHECKED, Map.of());
    /** The ledger keeps this much JSON for each item, which is 20 MiB for the largest task. */
    public static final int MAX_LEDGER_BYTES = 2 << 10;

    public ItemSources {
        if (!Set.of(FOUND, TO_CHECK, NOT_CHECKED).contains(status)) {
            throw new IllegalArgumentException("status: '" + status + "' is not known");
        }
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        doubts = doubts == null || doubts.isEmpty() ? null : List.copyOf(doubts);
    }

    /** Creates the sources without a digest and without doubts. */
    public ItemSources(String status, Map<String, Value> values) {
        this(status, values, null, null);
    }

    public ItemSources withContent(String digest) {
        return new ItemSources(status, values, digest, doubts);
    }

    /**
     * @param file the name of an attachment; null: the item's own file
     * @param page counted from 1; null: the file has no pages
     * @param column the field of a row; null: the item is no row
     * @param match the value as the text has it, between the short excerpts {@code before} and {@code after}
     * @param doubt why the value is to check, if the reason is not that the text lacks it; {@code found} is then false
     */
    public record Value(boolean found, @Nullable String file, @Nullable Integer page, @Nullable Integer line,
            @Nullable String column,
            @Nullable String before, @Nullable String match, @Nullable String after, @Nullable String doubt) {
        public static final Value NOT_FOUND = new Value(false, null, null, null, null, null, null, null);

        /** Creates a value without a doubt. */
        public Value(boolean found, @Nullable String file, @Nullable Integer page, @Nullable Integer line,
                @Nullable String column, @Nullable String before, @Nullable String match, @Nullable String after) {
            this(found, file, page, line, column, before, match, after, null);
        }
    }

    /** Empty: the text is not such JSON. */
    public static Optional<ItemSources> parse(String json) {
        try {
            return Optional.ofNullable(Json.read(json, ItemSources.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public String json() {
        return Json.write(this);
    }

    /** Returns a copy with as many values as fit into that many bytes of JSON. Values that were not found are the last to be left out. */
    public ItemSources within(int bytes) {
        if (HeadAndTail.length(json()) <= bytes) {
            return this;
        }
        var kept = new LinkedHashMap<String, Value>();
        long left = bytes - HeadAndTail.length(new ItemSources(NOT_CHECKED, Map.of(), content, doubts).json());
        for (var entry : values.entrySet()
                .stream()
                .sorted(Comparator.comparing(one -> one.getValue().found()))
                .toList()) {
            left -= HeadAndTail.length(Json.write(Map.of(entry.getKey(), entry.getValue())));
            if (left < 0) {
                break;
            }
            kept.put(entry.getKey(), entry.getValue());
        }
        return new ItemSources(status, kept, content, doubts);
    }

    /** Leaves out the excerpts around the values, from the last one on, until the JSON has at most that many bytes or no excerpt is left. */
    public ItemSources withFewerExcerpts(int bytes) {
        long excess = HeadAndTail.length(json()) - bytes;
        var shorter = new LinkedHashMap<>(values);
        for (var entry : shorter.reversed().entrySet()) {
            if (excess <= 0) {
                break;
            }
            var full = entry.getValue();
            var bare = new Value(full.found, full.file, full.page, full.line, full.column, null, full.match, null,
                    full.doubt);
            excess -= HeadAndTail.length(Json.write(full)) - HeadAndTail.length(Json.write(bare));
            entry.setValue(bare);
        }
        return new ItemSources(status, shorter, content, doubts);
    }

    /** How many values are to check. */
    public long marks() {
        return values.values().stream().filter(value -> !value.found()).count();
    }
}
