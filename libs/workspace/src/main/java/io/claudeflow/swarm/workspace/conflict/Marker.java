package io.claudeflow.swarm.workspace.conflict;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A line that has the form of a conflict marker.
 *
 * @param line its number, from 1
 * @param previous the text of the line before it
 */
public record Marker(int line, String text, String previous) {
    private static final int USUAL_LENGTH = 7;
    private static final int PROBED_BYTES = 8_000;
    private static final Pattern FORM = Pattern.compile("(?s)(<{7,}|>{7,}|\\|{7,})( .*)?|={7,}");
    /** If both sides have renamed a file, git writes such markers into the versions of the sides too. */
    private static final Pattern OF_RENAMED_FILE = Pattern.compile("(?s)<{8,} \\S.*:.+");

    /**
     * The markers of a file. A heading of reStructuredText or a test's sample of a conflict has the same form. Such a line is no marker if one of the
     * other versions has it after the same line, or has it as often.
     */
    static List<Marker> in(@Nullable FileVersion file, List<FileVersion> others) throws IOException {
        var found = linesWithForm(file);
        if (found.isEmpty()) {
            return found;
        }
        var knownPairs = new HashSet<List<String>>();
        var allowed = new HashMap<String, Long>();
        for (var other : others) {
            var lines = linesWithForm(other);
            if (lines.stream().noneMatch(marker -> OF_RENAMED_FILE.matcher(marker.text).matches())) {
                lines.forEach(marker -> knownPairs.add(List.of(marker.previous, marker.text)));
                counts(lines).forEach((text, count) -> allowed.merge(text, count, Math::max));
            }
        }
        var counts = counts(found);
        var surplus = found.stream()
                .filter(marker -> counts.getOrDefault(marker.text, 0L) > allowed.getOrDefault(marker.text, 0L)
                        && !knownPairs.contains(List.of(marker.previous, marker.text)))
                .toList();
        // A longer row of equals signs underlines a new heading, unless the file has other markers of that length.
        var lengths = surplus.stream()
                .filter(marker -> marker.sign() != '=')
                .map(Marker::length)
                .collect(Collectors.toSet());
        return surplus.stream()
                .filter(marker -> marker.length() == USUAL_LENGTH || lengths.contains(marker.length()))
                .toList();
    }

    private static Map<String, Long> counts(List<Marker> markers) {
        return markers.stream().collect(Collectors.groupingBy(Marker::text, Collectors.counting()));
    }

    private static List<Marker> linesWithForm(@Nullable FileVersion file) throws IOException {
        var markers = new ArrayList<Marker>();
        if (file == null || !hasLines(file)) {
            return markers;
        }
        try (var lines = new BufferedReader(
                new InputStreamReader(file.content().open(), StandardCharsets.ISO_8859_1))) {
            var previous = "";
            int number = 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine(), number++) {
                var text = line.stripTrailing();
                if (FORM.matcher(text).matches()) {
                    markers.add(new Marker(number, text, previous));
                }
                previous = text;
            }
        }
        return markers;
    }

    /** Whether git merges such a file by lines. It does not for a link, or if there is a zero byte near the beginning. */
    public static boolean hasLines(FileVersion file) throws IOException {
        return file.mode() != FileVersion.Mode.LINK
                && new String(file.head(PROBED_BYTES), StandardCharsets.ISO_8859_1).indexOf(0) < 0;
    }

    char sign() {
        return text.charAt(0);
    }

    private int length() {
        return text.contains(" ") ? text.indexOf(' ') : text.length();
    }
}
