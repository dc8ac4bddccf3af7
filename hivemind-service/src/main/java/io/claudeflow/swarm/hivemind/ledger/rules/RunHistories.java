package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;

/** Run histories of scripts, at most {@value #MAX_HISTORIES}; the least recently used is dropped first. */
final class RunHistories {
    private static final int MAX_HISTORIES = 1_000;

    /** By the script's digest, the most recently used last. */
    private final LinkedHashMap<String, RunHistory> histories = new LinkedHashMap<>();

    RunHistories(List<RunHistory> image) {
        image.forEach(history -> histories.put(history.script(), history));
    }

    List<RunHistory> all() {
        return List.copyOf(histories.values());
    }

    /** A script's history; an empty one if it is not known. */
    RunHistory of(String script) {
        var digest = Sha256.hex(script);
        return histories.getOrDefault(digest, RunHistory.of(digest));
    }

    void change(String script, UnaryOperator<RunHistory> how) {
        var next = how.apply(of(script));
        histories.putLast(next.script(), next);
        if (histories.size() > MAX_HISTORIES) {
            histories.pollFirstEntry();
        }
    }
}
