package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.core.JsonPointer;
import io.claudeflow.swarm.documents.Gaps;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warning of an item that is to check. The agent writes it, and a table writes it anew after it has changed the item's marks. */
public final class CheckWarning {
    public static final String HEADING = Gaps.HEADING;
    private static final int NAMED_FIELDS = 5;

    private CheckWarning() {}

    /**
     * @param doubts about the item as a whole
     * @param doubted the reason for each value that has one, by its JSON pointer
     * @param missing the JSON pointers of the values that were not found
     * @param noun what the values were looked up in, such as "document"
     * @return empty: nothing is to check
     */
    public static String of(List<String> doubts, Map<String, String> doubted, List<String> missing, String noun) {
        var reasons = Stream.of(doubts.stream(),
                doubted.entrySet().stream().limit(NAMED_FIELDS).map(one -> name(one.getKey()) + ": " + one.getValue()),
                Stream.of((doubted.size() - NAMED_FIELDS) + " more values are in doubt")
                        .filter(_ -> doubted.size() > NAMED_FIELDS),
                Stream.of(names(missing) + (missing.size() == 1 ? " was" : " were") + " not found in the " + noun)
                        .filter(_ -> !missing.isEmpty()))
                .flatMap(some -> some)
                .collect(Collectors.joining("; "));
        return reasons.isEmpty() ? "" : HEADING + reasons;
    }

    public static String names(List<String> pointers) {
        var names = pointers.stream().limit(NAMED_FIELDS).map(CheckWarning::name).collect(Collectors.joining(", "));
        return pointers.size() > NAMED_FIELDS ? names + " and " + (pointers.size() - NAMED_FIELDS) + " more" : names;
    }

    /** Returns the end of the doubt about an amount that the answer also has at this pointer. */
    public static String sharedWith(String pointer) {
        return " has it only once, and " + name(pointer) + " has it too";
    }

    /** Writes /lines/0/price as lines[0].price. */
    public static String name(String pointer) {
        var dotted = pointer.replaceAll("/(\\d+)(?=/|$)", "[$1]").replaceFirst("^/", "").replace('/', '.');
        // The dotted name has no slash, so Jackson reads it as one step and resolves its escapes.
        return pointer.isEmpty() ? "the answer" : JsonPointer.compile("/" + dotted).getMatchingProperty();
    }
}
