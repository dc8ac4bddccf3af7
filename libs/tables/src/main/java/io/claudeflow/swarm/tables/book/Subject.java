package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The item and the element of a list that a row shows. This is a part of the stored format {@link Written}.
 *
 * @param content the SHA-256 of the item; empty if it is not known
 * @param element the {@link #digests} of the elements that contain the row's element, and then of that element; empty if the row shows no element
 * @param occurrences for each of these digests, how many equal elements come before its element
 */
public record Subject(String content, String element, List<Integer> occurrences) {
    /** Returns a line with a digest for each line of JSON. */
    public static String digests(String elements) {
        return elements.lines().map(line -> Digest.of(Value.of(line)).toString()).collect(Collectors.joining("\n"));
    }

    boolean hasOtherContentThan(Subject other) {
        return !content.isEmpty() && !other.content.isEmpty() && !content.equals(other.content);
    }
}
