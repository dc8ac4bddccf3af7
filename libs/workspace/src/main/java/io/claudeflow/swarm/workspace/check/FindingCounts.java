package io.claudeflow.swarm.workspace.check;

import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the findings in the output of a check. A finding is a line that names a file of the inputs, and that has a position in that file, or says
 * that something has failed. Test runners also name the files that pass, so the name alone is not enough. A name on a line of its own is a finding
 * too, unless lines with positions follow, which are then the findings of that file.
 */
public final class FindingCounts {
    private static final int MAX_LINE_CHARS = 2_000;
    /** What follows a file's name: {@code :3:1}, {@code (3,1)}, {@code :[3,1]} or {@code ", line 3}. */
    private static final Pattern POSITION = Pattern.compile("(?::\\[?|\\(|\"?,? line )\\d+(?:[:,]\\d+)?[)\\]]?");
    private static final Pattern TEST_NAME = Pattern.compile("::[^\\s\\[]++(?:\\[.*?](?= |$))?");
    private static final Pattern INDENTED_POSITION = Pattern.compile("\\s++(?:[Ll]ine )?\\d++:\\d*+:?\\s");
    private static final Pattern FAILURE = Pattern
            .compile(
                    "(?i)(?<![\\w./-])(?:fail(?:ed|ure)?|error|warn(?:ing)?|would|not ok)(?![\\w/-])|[✗✕×✖]|^\\s*: \\S");
    private static final Pattern SUCCESS = Pattern.compile(
            "^\\W*+(?:PASS|PASSED|SKIPPED|XFAIL|XPASS|ok)\\b|^\\s*+[✓✔√]|^\\s*+: (?:(?i:ok|passed)|\\d+ warnings?)$");
    /** A note belongs to the finding before it, and Python's warnings do not make a check fail. */
    private static final Pattern REMARK = Pattern.compile(": (?:note|\\w+Warning): ");
    /** A stack trace has its cause on such a line, which names no file. */
    private static final Pattern EXCEPTION = Pattern.compile("\\w(?:Error|Exception): ");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}");

    private final NavigableMap<String, Integer> byFile = new TreeMap<>();
    private final FindingMessages messages = new FindingMessages();
    private final InputPaths inputs;
    private final BiConsumer<String, String> observer;
    /** The file whose name has stood on a line of its own, in the present paragraph. */
    private @Nullable String heading;
    private boolean headingHasFindings;

    /**
     * @param output what the check has printed, without colours, and with {@code ./} in place of its working directory
     * @param paths the files that the check has run on
     */
    public FindingCounts(String output, Collection<String> paths) {
        this(output, paths, (_, _) -> {});
    }

    /** @param observer gets the file and the text of each finding */
    public FindingCounts(String output, Collection<String> paths, BiConsumer<String, String> observer) {
        this.observer = observer;
        inputs = new InputPaths(paths);
        var previous = "";
        for (var whole : (Iterable<String>) output.lines()::iterator) {
            var line = whole.substring(0, Math.min(whole.length(), MAX_LINE_CHARS)).stripTrailing();
            read(line, previous);
            previous = line.isEmpty() ? previous : line;
        }
        endHeading();
    }

    private void read(String line, String previous) {
        var file = heading;
        if (file != null && INDENTED_POSITION.matcher(line).lookingAt()) {
            headingHasFindings = true;
            add(file, line, file + " " + line.strip());
            return;
        }
        if (line.isEmpty()) {
            endHeading();
        }
        for (var name = inputs.next(line, 0); name != null; name = inputs.next(line, name.end())) {
            if (readMention(line, name, previous)) {
                return;
            }
        }
        if ((line.contains("Error: ") || line.contains("Exception: ")) && EXCEPTION.matcher(line).find()) {
            messages.add(line, line);
        }
    }

    /** Returns whether the line is about that file. */
    private boolean readMention(String line, InputPaths.Mention name, String previous) {
        var before = line.substring(0, name.start());
        var after = line.substring(name.end());
        var position = POSITION.matcher(after);
        if (position.lookingAt()) {
            var rest = before + after.substring(position.end());
            if (REMARK.matcher(after).region(position.end(), after.length()).lookingAt()
                    || SUCCESS.matcher(before).find()) {
                return true;
            }
            // Some compilers and linters print the message first, and its place on the next line.
            boolean bare = !WORD.matcher(rest).find() && !before.isBlank();
            add(name.path(), bare ? previous : rest, bare ? previous.strip() + " " + line.strip() : line);
            return true;
        }
        if (!name.path().contains(".") && !(name.whole() && name.path().contains("/"))) {
            // A name such as "build" is an ordinary word too.
            return false;
        }
        if (before.isBlank() && (after.isEmpty() || after.equals(":"))) {
            endHeading();
            heading = name.path();
            return true;
        }
        var test = TEST_NAME.matcher(after);
        var rest = before + (test.lookingAt() ? after.substring(test.end()) : after);
        boolean failed = FAILURE.matcher(rest).find() && !SUCCESS.matcher(rest).find();
        if (failed) {
            add(name.path(), rest, line);
        }
        return failed;
    }

    private void endHeading() {
        if (heading != null && !headingHasFindings) {
            add(heading, "", heading);
        }
        heading = null;
        headingHasFindings = false;
    }

    private void add(String path, String message, String example) {
        byFile.merge(path, 1, Integer::sum);
        messages.add(message, example);
        observer.accept(path, example);
    }

    public int count() {
        return byFile.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of findings of each file that has one. */
    public NavigableMap<String, Integer> byFile() {
        return Collections.unmodifiableNavigableMap(byFile);
    }

    /** Each different message with its count and one example, the most frequent first. */
    public String messages(int maxBytes) {
        return messages.summary(maxBytes);
    }

    /** The counts in at most that many groups. A group is a file's path, or a common prefix of paths that is followed by {@code *}. */
    public NavigableMap<String, Integer> groups(int most) {
        return PathGroups.of(byFile, most);
    }

    /**
     * The files that had findings before a patch and have none now, although the patch has not touched them. The patch may have fixed their common
     * cause, or the checker may have stopped early.
     */
    public Set<String> vanishedSince(FindingCounts before, Set<String> touched) {
        var vanished = new TreeMap<>(before.byFile).navigableKeySet();
        vanished.removeIf(path -> touched.contains(path) || byFile.containsKey(path));
        return vanished;
    }
}
