package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.CauseLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Shows the baseline, the parts and the candidates of a task while a command waits for it. A terminal gets lines that change, and a log each change. */
public final class CandidateProgress implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int SHOWN_LINES = 10;

    private final KubeApi api;
    private final NamedTask.Lookup task;
    private final Listener listener;
    private final Consumer<List<String>> warnings;
    private final DivisionProgress parts;
    private final Map<String, String> printed = new HashMap<>();
    /** The candidates whose beginning has been printed. */
    private final Set<String> begun = new HashSet<>();
    /** The candidates whose turn is over, and whose last lines have been printed. */
    private final Set<String> over = new HashSet<>();
    private final Thread poller = Thread.ofPlatform().daemon().unstarted(this::poll);
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean closed;
    private boolean baselinePrinted;
    private JsonNode lastState = MissingNode.getInstance();
    private final boolean brief;

    /**
     * @param brief whether a log gets a candidate's line only when its turn begins, or its check or its work has ended
     * @param warnings reports the warnings of the task
     */
    public CandidateProgress(KubeApi api, NamedTask.Lookup task, Listener listener, boolean brief,
            Consumer<List<String>> warnings) {
        this.brief = brief;
        this.api = api;
        this.task = task;
        this.listener = listener;
        this.warnings = warnings;
        parts = new DivisionProgress(listener);
    }

    /** Begins as soon as a state of the task shows that it has candidates. */
    public void observe(TaskView state) {
        if (state.status().hasCandidates() && !state.status().hasEnded() && !started.getAndSet(true)) {
            poller.start();
        }
    }

    private void poll() {
        try {
            while (!closed) {
                try (var ledger = Services.ledger(api, task.get())) {
                    while (!closed) {
                        show(ledger.read(), false);
                        Thread.sleep(POLL_INTERVAL);
                    }
                } catch (SwarmException e) {
                    // The hive-mind may be changing its leader, and the wait does not depend on these lines.
                    Thread.sleep(POLL_INTERVAL);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @param last whether the task has ended, so that the lines stay */
    public synchronized void show(LedgerTask.State state, boolean last) {
        if (closed && !last) {
            return;
        }
        if (last) {
            lastState = state.task();
        }
        var baseline = lastLines(state.task().at("/vote/baseline").asText());
        if (!baselinePrinted && !baseline.isEmpty()) {
            baselinePrinted = true;
            baseline.forEach(listener::say);
            int files = state.task().at("/vote/filesWithFindings").asInt();
            if (files > 1) {
                listener.say("Its output has " + Phrases.grouped(state.task().at("/vote/findings").asInt())
                        + " findings in " + Phrases.grouped(files) + " files.");
            }
            if (!state.ended()) {
                warnings.accept(TaskStatus.ofHttp(state.task()).warnings());
            }
        }
        var partLines = parts.report(state, last);
        boolean redraws = listener.showsProgress() && !last;
        boolean inTurn = state.task().at("/vote/inTurn").asBoolean();
        var candidates = new ArrayList<Candidate>();
        for (var candidate : Candidate.all(state)) {
            var whyNot = candidate.whyNotLine();
            if (whyNot.isEmpty()) {
                over.remove(candidate.name());
                candidates.add(candidate);
            } else if (over.add(candidate.name())) {
                print(candidate);
                listener.say(whyNot.get());
            }
        }
        if (redraws && !partLines.isEmpty()) {
            listener.show(partLines);
            return;
        }
        if (redraws) {
            listener.show(brief && candidates.isEmpty() && !baselinePrinted
                    ? List.of("Waiting for the check on the unchanged files …")
                    : candidates.stream().limit(listener.maxProgressLines()).map(Candidate::line).toList());
            return;
        }
        for (var candidate : candidates) {
            if (!brief || last || !candidate.check().isEmpty() || candidate.phase().equals("Failed")) {
                print(candidate);
            } else if (inTurn && !candidate.turn().merge() && !candidate.turn().model().isEmpty()
                    && begun.add(candidate.name())) {
                listener.say(candidate.label() + " is at work.");
            }
        }
    }

    /** The task as it was shown after its end; a missing node until then. */
    public synchronized JsonNode lastState() {
        return lastState;
    }

    private void print(Candidate candidate) {
        var line = candidate.line();
        if (!line.equals(printed.put(candidate.name(), line))) {
            listener.say(line);
        }
    }

    /** The first line of the report on a check, which says how it has ended, and the lines of its output with the cause. */
    public static List<String> lastLines(String report) {
        var lines = report.lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.replaceAll("\\p{Cc}", " "))
                .toList();
        return Stream
                .concat(lines.stream().limit(1),
                        CauseLines.of(lines.stream().skip(1).toList(), SHOWN_LINES).stream().map(line -> "  " + line))
                .toList();
    }

    @Override
    public synchronized void close() {
        closed = true;
        poller.interrupt();
        listener.clear();
    }
}
