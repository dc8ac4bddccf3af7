package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.LineDiff;
import io.claudeflow.swarm.workspace.files.Renames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds code that a patch loses without a reason. A model that rewrites a file may leave out the parts that it does not change, with or without a
 * comment such as "the rest stays as it is". Such a comment can have any wording, so only the shape of the change counts.
 */
public final class DroppedCode {
    /** An honest fix often puts a comment in the place of one or two lines. */
    private static final int MIN_LINES_BEHIND_COMMENT = 3;
    private static final int MIN_LINES_OF_TRUNCATION = 20;
    private static final int NAMED_DEFINITIONS = 3;
    private static final int MAX_QUOTED_CHARS = 80;
    /** A package manager writes these, and they shrink when a dependency goes. */
    private static final Pattern LOCK_FILE = Pattern.compile("[.-]lock(\\.\\w+)?$|go\\.sum$");

    private final List<ChangedFile> files = new ArrayList<>();
    /** A line or a name that the patch adds anywhere has moved, and is not lost. */
    private final Set<String> addedLines = new HashSet<>();
    private final Set<String> addedWords = new HashSet<>();
    private final Map<String, Integer> removedWords = new HashMap<>();

    /** Stripped lines that replace others, from a position in the old file on. */
    private record Hunk(int position, List<String> removed, List<String> added) {}

    private record ChangedFile(String path, boolean deleted, SourceLines syntax, List<String> before,
            List<Hunk> hunks) {
        List<String> removed() {
            return hunks.stream().flatMap(hunk -> hunk.removed().stream()).toList();
        }

        List<String> added() {
            return hunks.stream().flatMap(hunk -> hunk.added().stream()).toList();
        }

        long countCode(List<String> lines) {
            return lines.stream().filter(syntax::isCode).count();
        }
    }

    private DroppedCode(Changes patch) throws IOException {
        var renames = Renames.of(patch);
        var paths = patch.paths();
        renames.values().forEach(source -> paths.remove(source.path()));
        for (var path : paths) {
            var old = ChangedTests
                    .unicodeText(patch.before().get(renames.containsKey(path) ? renames.get(path).path() : path));
            var version = patch.after().get(path);
            var now = ChangedTests.unicodeText(version);
            boolean tooLarge = version != null && version.size() > 0 && now.isEmpty();
            if (!tooLarge && old.indexOf(0) < 0 && now.indexOf(0) < 0) {
                var diff = LineDiff.of(old, now);
                add(new ChangedFile(path, version == null, new SourceLines(path), stripped(diff.before()),
                        hunks(diff)));
                discountOwnMentions(new SourceLines(path), diff);
            }
        }
    }

    /**
     * Describes the first loss, in words that continue "the patch".
     *
     * @param concern the task's prompt and the output of its baseline. A definition or a file that is named there may be removed
     */
    public static Optional<String> in(Changes patch, String concern) throws IOException {
        var found = new DroppedCode(patch);
        return found.files.stream()
                .flatMap(file -> found.placeholder(file).stream())
                .findFirst()
                .or(() -> found.vanishedDefinitions(concern))
                .or(() -> found.files.stream().flatMap(file -> found.truncation(file).stream()).findFirst());
    }

    /** The reason to distrust the patch of a prompt without candidates, which has no verdict and no review, as a sentence. */
    public static Optional<String> withoutReview(Changes patch, String prompt, Map<String, String> parameters)
            throws IOException {
        return in(patch, prompt + "\n" + parameters.values())
                .map(loss -> "The patch " + loss + ", and no review has agreed to that.");
    }

    private void add(ChangedFile file) {
        files.add(file);
        file.added().stream().filter(file.syntax()::isCode).forEach(line -> {
            addedLines.add(line);
            file.syntax().names(line).forEach(addedWords::add);
        });
        file.removed()
                .stream()
                .filter(file.syntax()::isCode)
                .flatMap(file.syntax()::names)
                // Several routes may have one path, and none of them uses the others.
                .forEach(word -> removedWords.merge(word, 1, word.startsWith("/") ? Math::max : Integer::sum));
    }

    /** A function that calls itself or is in a list of exports gives no reason to remove it. Its body is what is indented more than its first line. */
    private void discountOwnMentions(SourceLines syntax, LineDiff diff) {
        var lines = diff.before();
        var exports = SourceLines.exportLists(stripped(lines));
        for (var edit : diff.edits()) {
            for (int at = edit.oldPosition(); at < edit.oldPosition() + edit.removed().size(); at++) {
                if (exports.get(at)) {
                    SourceLines.words(lines.get(at)).forEach(name -> removedWords.merge(name, -1, Integer::sum));
                }
                int indent = indent(lines.get(at));
                for (var name : syntax.definitions(List.of(lines.get(at).strip()))) {
                    lines.subList(at + 1, lines.size())
                            .stream()
                            .takeWhile(line -> line.isBlank() || indent(line) > indent)
                            .filter(line -> line.contains(name + "(") && syntax.isCode(line.strip()))
                            .flatMap(SourceLines::words)
                            .filter(name::equals)
                            .forEach(_ -> removedWords.merge(name, -1, Integer::sum));
                }
            }
        }
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    /** Joins the edits between which there are only blank lines and brackets, because a diff matches such lines by chance. */
    private static List<Hunk> hunks(LineDiff diff) {
        var hunks = new ArrayList<Hunk>();
        int end = 0;
        for (var edit : diff.edits()) {
            var between = String.join("", diff.before().subList(end, edit.oldPosition()));
            if (hunks.isEmpty() || SourceLines.words(between).findAny().isPresent()) {
                hunks.add(new Hunk(edit.oldPosition(), new ArrayList<>(), new ArrayList<>()));
            }
            hunks.getLast().removed().addAll(stripped(edit.removed()));
            hunks.getLast().added().addAll(stripped(edit.added()));
            end = edit.oldPosition() + edit.removed().size();
        }
        return hunks;
    }

    /** A new comment stands where code was, and little or no new code has come with it. An ellipsis leaves less doubt. */
    private Optional<String> placeholder(ChangedFile file) {
        var old = Set.copyOf(file.before());
        var quoted = Optional.<String>empty();
        boolean hasEllipsis = false;
        long lines = 0;
        for (var hunk : file.hunks()) {
            var bodies = file.syntax()
                    .emptyBodies(file.before().subList(0, hunk.position()), hunk.removed(), hunk.added());
            var notes = hunk.added()
                    .stream()
                    .filter(line -> (file.syntax().isNote(line) || bodies.contains(line)) && !old.contains(line))
                    .toList();
            var omission = notes.stream().filter(SourceLines::marksOmission).findFirst();
            long lost = lostLines(file, hunk.removed());
            long added = file.countCode(hunk.added()) - bodies.size();
            if (omission.isPresent() ? 2 * lost > added : !notes.isEmpty() && lost > 3 * added) {
                lines += lost;
                hasEllipsis |= omission.isPresent();
                quoted = quoted.isPresent() ? quoted : omission.or(() -> Optional.of(notes.getLast()));
            }
        }
        var amount = lines + (lines == 1 ? " line" : " lines");
        return hasEllipsis || lines >= MIN_LINES_BEHIND_COMMENT
                ? quoted.map(note -> "replaces " + amount + " of " + file.path() + " with `"
                        + ShortText.of(note, MAX_QUOTED_CHARS) + "`")
                : Optional.empty();
    }

    /** Definitions are gone that neither the task nor the rest of the patch mentions. Each new definition may be one of them under another name. */
    private Optional<String> vanishedDefinitions(String concern) {
        var named = SourceLines.words(concern).collect(Collectors.toSet());
        var vanished = new HashMap<String, List<String>>();
        long created = 0;
        for (var file : files) {
            var stem = TestChanges.fileName(file.path()).replaceFirst("\\.[^.]*$", "");
            boolean isNamed = concern.contains(stem) && SourceLines.words(stem).allMatch(named::contains);
            if (!ChangedTests.isTest(file.path()) && !(file.deleted() && isNamed)) {
                created += file.syntax()
                        .definitions(file.added())
                        .stream()
                        .filter(name -> !removedWords.containsKey(name))
                        .count();
                vanished.put(file.path(), file.syntax()
                        .definitions(file.removed())
                        .stream()
                        .filter(name -> !isNamed(name, concern, named) && !addedWords.contains(name)
                                && removedWords.getOrDefault(name, 0) == 1)
                        .toList());
            }
        }
        return vanished.values().stream().mapToLong(List::size).sum() <= created
                ? Optional.empty()
                : vanished.entrySet()
                        .stream()
                        .max(Map.Entry.<String, List<String>>comparingByValue(Comparator.comparingInt(List::size))
                                .thenComparing(Map.Entry.comparingByKey()))
                        .map(file -> "removes " + listed(file.getValue()) + " from " + file.getKey());
    }

    /** One word of its path names a route, but a name with hyphens counts only as a whole. */
    private static boolean isNamed(String name, String concern, Set<String> words) {
        return name.startsWith("/")
                ? SourceLines.words(name).anyMatch(words::contains)
                : concern.contains(name) && SourceLines.words(name).allMatch(words::contains);
    }

    /** Most of a file is gone. This also finds the loss in settings, documents, and languages whose definitions have an unknown form. */
    private Optional<String> truncation(ChangedFile file) {
        long lost = lostLines(file, file.removed()) - file.countCode(file.added());
        long all = file.countCode(file.before());
        return file.deleted() || LOCK_FILE.matcher(file.path()).find() || lost < MIN_LINES_OF_TRUNCATION
                || 2 * lost <= all
                || !file.syntax().definitions(file.removed()).isEmpty()
                        ? Optional.empty()
                        : Optional.of("removes " + lost + " of the " + all + " lines of " + file.path());
    }

    private long lostLines(ChangedFile file, List<String> removed) {
        return file.countCode(removed.stream().filter(line -> !addedLines.contains(line)).toList());
    }

    private static String listed(List<String> names) {
        return names.stream().limit(NAMED_DEFINITIONS).map(name -> "`" + name + "`").collect(Collectors.joining(", "))
                + (names.size() > NAMED_DEFINITIONS ? " and " + (names.size() - NAMED_DEFINITIONS) + " more" : "");
    }

    private static List<String> stripped(List<String> lines) {
        return lines.stream().map(String::strip).toList();
    }
}
