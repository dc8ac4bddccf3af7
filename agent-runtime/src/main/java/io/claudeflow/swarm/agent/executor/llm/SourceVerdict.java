package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.documents.source.DateOrder;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.Place;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a lookup means for its item. Its JSON is kept for later steps that run the same code. Pure.
 *
 * @param warning why the item is to check, or was not checked; empty: all values were found
 */
record SourceVerdict(ItemSources sources, String warning) {
    private static final String NO_VALUES = "the answer has no values";
    /** The doubts have to fit into the ledger's share of an item. */
    private static final int MAX_DOUBTS = 4;
    private static final int MAX_DOUBT_BYTES = 400;

    static SourceVerdict notChecked(String reason) {
        return new SourceVerdict(ItemSources.NONE, "not checked: " + reason);
    }

    /**
     * @param noun what the values were looked up in, such as "document"
     * @param unread why the lookup lacks the text of a picture in which the model may have read a value; null: there is no such picture
     */
    static SourceVerdict of(Lookup lookup, String noun, @Nullable String unread) {
        var doubts = new LinkedHashMap<>(lookup.doubts());
        doubts.putAll(lookup.openDates());
        return withoutDoubts(lookup, noun, unread).with(new Doubts(List.of(), doubts), noun);
    }

    private static SourceVerdict withoutDoubts(Lookup lookup, String noun, @Nullable String unread) {
        var values = new LinkedHashMap<String, ItemSources.Value>();
        lookup.found().forEach((pointer, place) -> values.put(pointer, value(place)));
        var missing = lookup.missing();
        if (lookup.emptyAnswer()) {
            return new SourceVerdict(new ItemSources(ItemSources.TO_CHECK, values, null, List.of(NO_VALUES)),
                    CheckWarning.HEADING + NO_VALUES);
        }
        if (missing.isEmpty()) {
            return values.isEmpty()
                    ? notChecked(
                            "the answer has no number, date or short text to look up; ask for such fields with a schema in answer")
                    : new SourceVerdict(new ItemSources(ItemSources.FOUND, values), "");
        }
        if (unread != null) {
            return new SourceVerdict(new ItemSources(ItemSources.NOT_CHECKED, values),
                    "not checked: " + CheckWarning.names(missing) + " may be in a picture, but " + unread);
        }
        missing.forEach(pointer -> values.put(pointer, ItemSources.Value.NOT_FOUND));
        return new SourceVerdict(new ItemSources(ItemSources.TO_CHECK, values),
                CheckWarning.of(List.of(), Map.of(), missing, noun));
    }

    /** Makes the item to check if there is a doubt, also if it could not be checked otherwise. */
    SourceVerdict with(Doubts doubts, String noun) {
        if (doubts.isEmpty()) {
            return this;
        }
        var all = Stream.concat(Objects.requireNonNullElse(sources.doubts(), List.<String>of()).stream(),
                doubts.ofItem().stream()).distinct().toList();
        var ofItem = Stream.concat(all.stream().limit(MAX_DOUBTS).map(SourceVerdict::shortened),
                Stream.of("and " + (all.size() - MAX_DOUBTS) + " more").filter(_ -> all.size() > MAX_DOUBTS)).toList();
        var values = new LinkedHashMap<>(sources.values());
        doubts.ofValues()
                .forEach((pointer, doubt) -> values.put(pointer,
                        doubted(values.getOrDefault(pointer, ItemSources.Value.NOT_FOUND), doubt)));
        var doubted = new LinkedHashMap<String, String>();
        var missing = new ArrayList<String>();
        values.forEach((pointer, value) -> {
            if (value.doubt() != null) {
                doubted.put(pointer, value.doubt());
            } else if (!value.found()) {
                missing.add(pointer);
            }
        });
        return new SourceVerdict(new ItemSources(ItemSources.TO_CHECK, values, null, ofItem),
                CheckWarning.of(ofItem, doubted, missing, noun));
    }

    /** A date with two readings keeps its place, because the table may settle the order. */
    private static ItemSources.Value doubted(ItemSources.Value value, String doubt) {
        var place = DateOrder.isOpen(doubt) ? value : ItemSources.Value.NOT_FOUND;
        return new ItemSources.Value(false, place.file(), place.page(), place.line(), place.column(), place.before(),
                place.match(), place.after(), shortened(doubt));
    }

    private static String shortened(String doubt) {
        var kept = doubt;
        for (int end = MAX_DOUBT_BYTES; HeadAndTail.length(Json.write(kept)) > MAX_DOUBT_BYTES; end /= 2) {
            kept = doubt.codePoints().limit(end * 3L / 4).mapToObj(Character::toString).collect(Collectors.joining())
                    + "…";
        }
        return kept;
    }

    private static ItemSources.Value value(Place place) {
        return new ItemSources.Value(true, place.file().isEmpty() ? null : place.file(),
                place.page() == 0 ? null : place.page(), place.line(),
                place.column().isEmpty() ? null : place.column(), place.before(), place.match(), place.after());
    }
}
