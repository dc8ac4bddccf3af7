package io.claudeflow.swarm.hivemind.ledger.task;

import java.util.ArrayList;
import java.util.List;

/**
 * Results of the last runs of a script, in tasks whose strategy the ledger chooses.
 *
 * @param script SHA-256 of its text, in hex
 * @param runs   duration of each run in milliseconds, at most {@value #WINDOW}, the oldest first; {@value #FAILED}: it failed
 * @param agreed how many times in a row all agents that did the task gave the same answer
 * @param alone  how many times a single agent has done the task since several last did
 */
public record RunHistory(String script, List<Integer> runs, int agreed, int alone) {
    static final int WINDOW = 64;
    public static final int FAILED = -1;
    /** Fewest successful runs from which a percentile is taken. */
    static final int ENOUGH = 20;
    /** Shortest time after which a run is a straggler: anything shorter ends before another agent could have begun. */
    static final int MIN_MILLIS = 1_000;

    public RunHistory {
        runs = List.copyOf(runs);
    }

    public static RunHistory of(String script) {
        return new RunHistory(script, List.of(), 0, 0);
    }

    public RunHistory ran(int millis) {
        var next = new ArrayList<>(runs.subList(Math.max(0, runs.size() + 1 - WINDOW), runs.size()));
        next.add(millis);
        return new RunHistory(script, next, agreed, alone);
    }

    public RunHistory answered(boolean alike) {
        return new RunHistory(script, runs, alike ? agreed + 1 : 0, 0);
    }

    public RunHistory doneAlone() {
        return new RunHistory(script, runs, agreed, alone + 1);
    }

    public int failures() {
        return (int) runs.stream().filter(run -> run == FAILED).count();
    }

    /**
     * After how many milliseconds a run is a straggler: the 95th percentile of successful runs, but at least twice their median, so that a
     * script with nearly equal run times has no stragglers. {@link Long#MAX_VALUE}: too few runs are known.
     */
    public long stragglesAfter() {
        var well = runs.stream().filter(run -> run != FAILED).sorted().toList();
        if (well.size() < ENOUGH) {
            return Long.MAX_VALUE;
        }
        long late = well.get((well.size() * 95 + 99) / 100 - 1);
        return Math.max(MIN_MILLIS, Math.max(late, 2L * well.get(well.size() / 2)));
    }
}
