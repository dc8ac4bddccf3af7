package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.workspace.TurnFiles;
import io.claudeflow.swarm.kit.text.CauseLines;
import io.claudeflow.swarm.kit.text.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Collects a script's output: standard output becomes the result, and both streams are logged line by line. Called by two reader threads.
 */
final class ScriptOutput {
    private static final int LAST_LINE = 1_024;
    private static final int LAST_LINES = 3;
    private static final int LAST_LINES_CHARS = 600;
    private static final int TAIL_CHARS = 8_000;
    private static final int HEAD_CHARS = 100_000;

    private static final Pattern PORT_IN_USE = Pattern
            .compile("(?i)(?<!mail )address (already )?in use|\\bport \\d+ .{0,12}in use|ADDRINUSE|BindException");

    private final StepListener listener;
    private final int maxHeadChars;
    private final BoundedResult result = new BoundedResult();
    private final StringBuilder head = new StringBuilder();
    private final StringBuilder tail = new StringBuilder();
    private boolean portInUse;
    private String lastErrorLine = "";

    ScriptOutput(StepListener listener) {
        this(listener, false);
    }

    /** @param ofCheck whether it keeps enough for {@link #whole} */
    ScriptOutput(StepListener listener, boolean ofCheck) {
        this.listener = listener;
        maxHeadChars = ofCheck ? TurnFiles.MAX_OUTPUT_CHARS : HEAD_CHARS;
    }

    void standardOutput(List<LineSplitter.Piece> pieces) {
        var shown = new ArrayList<String>(pieces.size());
        for (var piece : pieces) {
            var line = piece.text();
            shown.add(line);
            var progress = piece.whole() ? ProgressLine.parse(line) : java.util.Optional.<ProgressLine>empty();
            if (progress.isPresent()) {
                listener.progress(progress.get().percent(), progress.get().message());
            } else {
                keep(piece.bytes());
            }
        }
        log(pieces, shown);
    }

    void standardError(List<LineSplitter.Piece> pieces) {
        var shown = pieces.stream().map(LineSplitter.Piece::text).toList();
        shown.stream().filter(line -> !line.isBlank()).forEach(this::keepErrorLine);
        log(pieces, shown);
    }

    private synchronized void keep(byte[] bytes) {
        result.append(bytes);
    }

    private synchronized void keepErrorLine(String line) {
        var lastState = line.substring(line.stripTrailing().lastIndexOf('\r') + 1);
        lastErrorLine = lastState.substring(0, Math.min(LAST_LINE, lastState.length())).strip();
    }

    synchronized InlineResult result() {
        return result.text();
    }

    /** The last non-blank line on standard error; empty when there is none. */
    synchronized String lastErrorLine() {
        return lastErrorLine;
    }

    private void log(List<LineSplitter.Piece> pieces, List<String> lines) {
        keepTail(pieces, lines);
        listener.lines(lines);
    }

    private synchronized void keepTail(List<LineSplitter.Piece> pieces, List<String> lines) {
        pieces.forEach(piece -> tail.append(piece.terminated()));
        // The plain search comes first, because each line of every script passes here.
        portInUse |= lines.stream()
                .anyMatch(line -> (line.contains("in use") || line.contains("INUSE") || line.contains("BindEx"))
                        && PORT_IN_USE.matcher(line).find());
        if (tail.length() > TAIL_CHARS) {
            int end = tail.offsetByCodePoints(tail.length() - TAIL_CHARS, 1);
            head.append(tail, 0, Math.min(end, maxHeadChars - head.length()));
            tail.delete(0, end);
        }
    }

    /** The end of both streams as plain text. */
    synchronized String tail() {
        return TerminalText.of(tail.toString()).strip();
    }

    /** The beginning and the end of both streams, to search them for the cause of a failure. */
    synchronized String excerpt() {
        return TerminalText.of((isComplete() ? head : head.substring(0, HEAD_CHARS) + "\n").toString() + tail);
    }

    /** Both streams of a check. Only an output of millions of characters loses a part. */
    synchronized String whole() {
        return head + (head.length() == maxHeadChars ? "\n[... a part of the output is too long to be kept ...]\n" : "")
                + tail;
    }

    /** Whether {@link #excerpt} has all of the output. */
    synchronized boolean isComplete() {
        return head.length() < HEAD_CHARS;
    }

    /** The lines with the cause of a failure, on one line. They are from both streams, because test runners report on either. */
    String lastLines() {
        var lines = CauseLines.of(tail().lines().toList(), LAST_LINES);
        var text = String.join(" | ", lines.stream().map(String::strip).toList());
        return text.length() <= LAST_LINES_CHARS
                ? text
                : "…" + text.substring(text.offsetByCodePoints(text.length() - LAST_LINES_CHARS, 1));
    }

    /** Whether a line has said that a port was taken. */
    synchronized boolean portInUse() {
        return portInUse;
    }
}
