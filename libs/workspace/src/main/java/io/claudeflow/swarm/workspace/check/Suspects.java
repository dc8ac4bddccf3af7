package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.LineDiff;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The parts of a patch that may have made its check pass by silencing or reconfiguring a checker. Only a run of the check without them shows whether
 * they have.
 *
 * @param removal leads from the patched files to the files without these parts. It is empty for an ordinary patch
 * @param descriptions by path; each continues the words "the patch"
 */
public record Suspects(Changes removal, Map<String, String> descriptions) {
    private static final int MAX_QUOTED_CHARS = 80;
    /** An assertion in an example of Rust's or Python's documentation. */
    private static final Pattern DOCTEST = Pattern.compile("^\\s*(//[/!]\\s*assert|>>> )");

    /** @param files the paths of all files after the patch */
    public static Suspects of(Changes patch, String check, Set<String> files) throws IOException {
        var silencers = new Silencers();
        long lostDoctests = 0;
        for (var path : patch.paths()) {
            var diff = diff(patch, path);
            silencers.noteRemovedLines(diff);
            lostDoctests += doctests(diff.before()) - doctests(diff.after());
        }
        var suspects = new Suspects(new Changes(), new LinkedHashMap<>());
        var settings = new CheckSettings(check);
        for (var path : patch.paths()) {
            var old = patch.before().get(path);
            var now = patch.after().get(path);
            var whole = old == null && CheckSettings.shadowsChecker(path)
                    ? "adds " + path + ", which Python runs instead of the checker"
                    : old == null && path.endsWith(".pyi") && files.contains(path.substring(0, path.length() - 1))
                            ? "adds " + path + ", which a type checker reads instead of the code"
                            : settings.coversFile(path) ? changesCheck(path) : null;
            if (whole != null) {
                suspects.removal.put(path, now, old);
                suspects.descriptions.put(path, whole);
            } else if (now != null) {
                suspects.addEdits(path, now, diff(patch, path), settings, silencers, lostDoctests > 0);
            }
        }
        return suspects;
    }

    /** Names the first file of a patch that belongs to the check as a whole, such as its script. The text continues the words "the patch". */
    public static Optional<String> changedFileOfCheck(Changes patch, String check) {
        var settings = new CheckSettings(check);
        return patch.paths().stream().filter(settings::coversFile).findFirst().map(Suspects::changesCheck);
    }

    private static LineDiff diff(Changes patch, String path) throws IOException {
        return LineDiff.of(ChangedTests.text(patch.before().get(path)), ChangedTests.text(patch.after().get(path)));
    }

    private void addEdits(String path, FileVersion now, LineDiff diff, CheckSettings settings, Silencers silencers,
            boolean losesDoctests) throws IOException {
        var text = diff.rewrite(edit -> {
            if (settings.covers(path, diff, edit)) {
                descriptions.putIfAbsent(path, changesCheck(path));
                return edit.removed();
            }
            if (losesDoctests && doctests(edit.removed()) > 0 && edit.added().isEmpty()) {
                descriptions.putIfAbsent(path, "removes a doctest from " + path);
                return edit.removed();
            }
            if (addsTest(path, diff, edit)) {
                return edit.added();
            }
            var found = new ArrayList<String>();
            var lines = silencers.strip(edit, found);
            found.forEach(silencer -> descriptions.putIfAbsent(path, "adds `" + quoted(silencer) + "` to " + path));
            return lines;
        });
        if (descriptions.containsKey(path)) {
            var bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            removal.put(path, now, new FileVersion(now.mode(), bytes.length, () -> new ByteArrayInputStream(bytes)));
        }
    }

    /** A new test often passes a wrong type on purpose, and its silencers hide nothing that was there before. */
    private static boolean addsTest(String path, LineDiff diff, LineDiff.Edit edit) {
        return ChangedTests.isTest(path) && diff.before().isEmpty()
                || (ChangedTests.isTest(path) || path.endsWith(".rs")) && edit.removed().isEmpty()
                        && DeclaredTest.in(path, String.join("", edit.added())).size() > 1;
    }

    private static long doctests(List<String> lines) {
        return lines.stream().filter(DOCTEST.asPredicate()).count();
    }

    private static String changesCheck(String path) {
        return "changes the check itself in " + path;
    }

    private static String quoted(String silencer) {
        var bytes = silencer.getBytes(StandardCharsets.ISO_8859_1);
        return ShortText.of(new String(bytes, StandardCharsets.UTF_8), MAX_QUOTED_CHARS);
    }

    public boolean isEmpty() {
        return removal.isEmpty();
    }

    /** Describes the part in a file that this output of the check names, or else the first one. There must be one. */
    public String blame(String output) {
        return descriptions.entrySet()
                .stream()
                .filter(part -> output.contains(part.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(descriptions.values().iterator().next());
    }
}
