package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.kit.text.CauseLines;
import io.claudeflow.swarm.kit.text.LikelySecrets;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.text.TerminalText;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Chooses the lines of a job's log that a model gets. A log ends with clean-up, which may be longer than the limit, so most of the room goes to the
 * lines before the failure.
 */
final class LogExcerpt {
    private static final String SCRIPT_END = "[the job's script has ended]";
    /** What follows a step that has failed: on GitHub and with Gitea's newer runners, with its older ones, with Forgejo's, and on GitLab. */
    private static final List<String> FAILURE_MARKS = List.of("##[error]", "Failure - Main ", "[runner]: exitcode '",
            SCRIPT_END);
    /** Such a line names a test or a task that has failed, and the next lines say why. */
    private static final Pattern FAILED = Pattern
            .compile("\\bFAIL(?:ED)?\\b|^\\s*(?:not ok |● |Fatal |panic: )|panicked at");
    private static final int REASON_LINES = 6;
    private static final Pattern PASSED = Pattern.compile(
            "^\\s*(?:ok\\s|\\?\\s|=== RUN|[✓✔])|\\bPASS(?:ED)?\\b|(?:\\.\\.\\. ok|FROM-CACHE|NO-SOURCE|UP-TO-DATE|SKIPPED)$");
    private static final Pattern SCRIPT_SECTION_END = Pattern.compile("section_end:\\d+:(?:step|build)_script\\r?");
    private static final Pattern SECTION = Pattern.compile("section_(?:start|end):\\d+:[^\\r\\n]{1,200}\\r");
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,20}Z ";
    /** GitLab adds the number and the kind of the stream to the time, and a plus if the line continues the one before it. */
    private static final Pattern TIMESTAMP = Pattern.compile(
            "\\n" + TIME + "\\p{XDigit}{2}[OE]\\+|(?md)^\\uFEFF?" + TIME + "(?:\\p{XDigit}{2}[OE] )?");
    private static final Pattern NUMBER = Pattern.compile("(?<!\\w)[A-Za-z_]*+\\d\\w*+");
    /** A line is routine if more lines than this differ from it only in their numbers. */
    private static final int MAX_ALIKE = 20;
    private static final int MAX_LINE_CHARS = 1_000;
    private static final int CAUSE_LINES = 40;
    /** The most that the mark for left-out lines takes. */
    private static final int MARK_BYTES = 40;

    private final List<String> lines;
    private final SecretMask mask;
    private final NavigableMap<Integer, String> chosen = new TreeMap<>();
    private int room;
    private boolean shortened;

    private LogExcerpt(List<String> lines, SecretMask mask, int maxBytes) {
        this.lines = lines;
        this.mask = mask;
        room = maxBytes - MARK_BYTES;
    }

    /** The text has at most that many bytes of UTF-8. */
    static JobLog.Text of(String log, LikelySecrets secrets, int maxBytes) {
        var marked = SCRIPT_SECTION_END.matcher(TIMESTAMP.matcher(log).replaceAll(""))
                .replaceAll("\n" + SCRIPT_END + "\n");
        // Colours can split a secret, so they are removed first.
        var lines = secrets.on(TerminalText.of(SECTION.matcher(marked).replaceAll("")))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        var excerpt = new LogExcerpt(lines, secrets.mask(), maxBytes);
        excerpt.choose();
        return excerpt.text();
    }

    /** Whether a part of a log, as the server sends it, shows the end of a step that has failed. */
    static boolean hasFailure(String text) {
        return FAILURE_MARKS.stream().anyMatch(text::contains)
                || text.contains("section_end:") && SCRIPT_SECTION_END.matcher(text).find();
    }

    private void choose() {
        int end = lines.size() - 1;
        var failures = IntStream.rangeClosed(0, end).filter(index -> hasFailure(lines.get(index))).summaryStatistics();
        // The first failure may be one that the job tolerates, and the last one may be that of its clean-up.
        int first = Math.min(end, failures.getMin());
        int last = failures.getCount() == 0 ? end : failures.getMax();
        var shapes = lines.stream().map(line -> NUMBER.matcher(line).replaceAll("0")).toList();
        var alike = new HashMap<String, Integer>();
        shapes.forEach(shape -> alike.merge(shape, 1, Integer::sum));
        IntPredicate unusual = index -> alike.getOrDefault(shapes.get(index), 0) <= MAX_ALIKE
                && !PASSED.matcher(lines.get(index)).find();
        var reasons = new BitSet();
        IntStream.rangeClosed(0, last)
                .filter(index -> FAILED.matcher(lines.get(index)).find())
                .forEach(index -> reasons.set(index, index + REASON_LINES + 1));
        var causes = new HashSet<>(CauseLines.of(lines.subList(0, last + 1), CAUSE_LINES));

        int eighth = room / 8;
        takeUpTo(end, eighth / 2, _ -> true);
        takeUpTo(last, eighth, _ -> true);
        takeUpTo(first, 2 * eighth, unusual);
        takeUpTo(last, 2 * eighth, index -> causes.remove(lines.get(index)));
        takeUpTo(last, 2 * eighth, index -> reasons.get(index) && unusual.test(index));
        takeUpTo(last, room, unusual);
        takeUpTo(end, room, unusual);
        takeUpTo(last, room, _ -> true);
        takeUpTo(end, room, _ -> true);
    }

    /** Takes the wanted lines from that one backwards, until they have that many bytes, or until the next one has no room. */
    private void takeUpTo(int start, int bytes, IntPredicate wanted) {
        int floor = room - bytes;
        for (int index = start; index >= 0 && room > floor; index--) {
            if (!chosen.containsKey(index) && wanted.test(index)) {
                var whole = mask.on(lines.get(index));
                var cut = TerminalText.cut(whole, MAX_LINE_CHARS);
                var line = cut.map(parts -> parts.head() + " [...] " + parts.tail()).orElse(whole);
                // A line can split a gap in two, shorten it, or close it.
                int gaps = (index == 0 || chosen.containsKey(index - 1) ? 0 : 1)
                        - (index == lines.size() - 1 || chosen.containsKey(index + 1) ? 1 : 0);
                int size = line.getBytes(UTF_8).length + 1 + gaps * MARK_BYTES;
                if (size > room) {
                    return;
                }
                room -= size;
                shortened |= cut.isPresent();
                chosen.put(index, line);
            }
        }
    }

    private JobLog.Text text() {
        var text = chosen.entrySet().stream().map(line -> {
            var before = chosen.lowerKey(line.getKey());
            int missing = line.getKey() - (before == null ? 0 : before + 1);
            return (missing == 0 ? "" : "[... lines left out: " + missing + " ...]\n") + line.getValue();
        }).collect(Collectors.joining("\n"));
        return new JobLog.Text(text, chosen.size() == lines.size() && !shortened && !lines.contains(LogBlocks.GAP));
    }
}
