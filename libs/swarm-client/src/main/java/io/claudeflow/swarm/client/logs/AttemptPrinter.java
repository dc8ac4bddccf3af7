package io.claudeflow.swarm.client.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.agent.LogGap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Prints each line of a task's attempts once, although it may come from the shared memory and from a pod, and several times. Any thread. */
final class AttemptPrinter {
    private final LogSink sink;
    private final boolean prefix;
    /** The number of the last printed line. */
    private final Map<Attempt, Long> printed = new HashMap<>();

    /** @param agent empty: unknown */
    record Attempt(String agent, int number, String label) {
        static Attempt of(JsonNode log) {
            return new Attempt(log.path("agent").asText(), log.path("attempt").asInt(), log.path("step").asText());
        }

        boolean mayBe(Attempt other) {
            return number == other.number && label.equals(other.label)
                    && (agent.isEmpty() || agent.equals(other.agent));
        }

        @Override
        public String toString() {
            return "[" + agent + "#" + number + (label.isEmpty() ? "" : " " + label.replaceAll("\\p{Cc}", " ")) + "]";
        }
    }

    AttemptPrinter(LogSink sink, boolean prefix) {
        this.sink = sink;
        this.prefix = prefix;
    }

    /** Prints a log of the hive-mind's API. */
    synchronized void stored(JsonNode log) {
        var attempt = Attempt.of(log);
        long number = log.path("skippedLines").asLong();
        long unseen = number - printed.getOrDefault(attempt, 0L);
        if (unseen > 0) {
            note(attempt, unseen + " lines are left out here, because a log keeps its last 1 MiB");
        }
        var lines = log.path("text").asText().split("\n", -1);
        for (int at = 0; at < lines.length - 1; at++) {
            line(attempt, ++number, lines[at]);
        }
    }

    /** Begins one reading of pods' logs from their start. The result is for one thread. */
    BiConsumer<Attempt, String> reading() {
        var numbers = new HashMap<Attempt, Long>();
        return (attempt, text) -> line(attempt, numbers.merge(attempt, LogGap.count(text), Long::sum), text);
    }

    private synchronized void line(Attempt attempt, long number, String text) {
        if (number > printed.getOrDefault(attempt, 0L)) {
            printed.put(attempt, number);
            sink.line(prefix ? attempt + " " + text : text);
        }
    }

    synchronized void note(Attempt attempt, String sentence) {
        printed.putIfAbsent(attempt, 0L);
        sink.say("swarm: " + attempt + " " + sentence);
    }

    /** How many attempts it has printed or reported on. */
    synchronized int attempts() {
        return printed.size();
    }
}
