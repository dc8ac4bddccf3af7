package io.claudeflow.swarm.client.logs;

import io.claudeflow.swarm.mesh.agent.StepLabel;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds a task's lines in an agent's log, where they have the form {@code … [<task>#<attempt>] line}. Pure. */
final class TaskLines {
    private final Pattern pattern;

    private final @Nullable String item;

    /** @param item an item, a subtask, or both with a slash between them; null: all lines */
    TaskLines(String task, @Nullable String item) {
        this.item = item;
        pattern = Pattern.compile("([^\\[]*)\\[" + Pattern.quote(task) + "#([0-9]{1,9})] ?(.*)", Pattern.DOTALL);
    }

    /** A line that the task printed. */
    record Line(int attempt, String label, String text) {}

    /** A line with its time in the agent's log. */
    record Timed(Instant at, String agent, Line line) {}

    /** The task's line in a log line with a timestamp; empty if it is another one. */
    Optional<Timed> timed(String agent, String logLine) {
        return of(logLine).map(line -> {
            var time = logLine.substring(0, logLine.indexOf(' '));
            return new Timed(OffsetDateTime.parse(time).toInstant(), agent, line);
        });
    }

    /** The task's line in a log line; empty if it is another one. */
    Optional<Line> of(String logLine) {
        var match = pattern.matcher(logLine);
        return match.matches()
                ? Optional
                        .of(new Line(Integer.parseInt(match.group(2)), StepLabel.read(match.group(1)), match.group(3)))
                        .filter(line -> wants(line.label()))
                : Optional.empty();
    }

    boolean wants(String label) {
        return item == null || StepLabel.matches(label, item);
    }
}
