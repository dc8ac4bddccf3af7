package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.voting.Decision;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the room that tasks and decisions take in a replica's heap or in a snapshot, whichever is more. No rule of the ledger depends on
 * it, so releases may differ in their estimates.
 */
public final class LedgerBytes {
    /** Without their texts, but with their entries in the indexes. */
    private static final int TASK = 1_024;
    private static final int STEP = 512;
    private static final int DECISION = 1_024;
    private static final int VOTER = 128;
    private static final int ACCOUNT_OR_PAUSE = 256;
    /** A model or a decided approval in an account. */
    private static final int RECORD = 128;
    /** What an element of a list or a map takes beside its characters. */
    private static final int ELEMENT = 48;

    private LedgerBytes() {}

    public static long of(Task task) {
        return submitted(task.about()) + reported(task, task.steps());
    }

    /** What a task takes before any of it has run. */
    public static long submitted(Task.About about) {
        var spec = about.spec();
        long bytes = TASK + STEP + text(about.uid()) + text(about.name()) + text(about.submittedBy())
                + text(spec.script())
                + text(spec.llm().answer()) + text(spec.agentFields()) + text(spec.onExit())
                + spec.workspace().inputs().stream().mapToLong(input -> text(input.toString())).sum();
        for (var subtask : spec.workflow().subtasks()) {
            bytes += (long) STEP * TaskLimits.runs(subtask) + text(subtask.script()) + text(subtask.answer())
                    + text(subtask.when()) + texts(subtask.items()) + texts(subtask.dependsOn());
        }
        for (var map : List.of(spec.parameters(), spec.environment(), spec.matching().selector(),
                spec.consensus().fields())) {
            bytes += texts(map.keySet()) + texts(map.values());
        }
        for (var list : List.of(spec.matching().capabilities(), spec.matching().specialization(), spec.artifacts(),
                spec.referencedVariables(), spec.llm().tools(), spec.llm().approve())) {
            bytes += texts(list);
        }
        return bytes;
    }

    /** What agents have reported for the task itself, and for these of its steps. */
    public static long reported(Task task, List<Step> steps) {
        var outcome = task.outcome();
        long bytes = outcome == null ? 0 : text(outcome.result()) + text(outcome.message());
        for (var transition : task.transitions()) {
            bytes += transition.message().length();
        }
        for (var step : steps) {
            bytes += reported(step);
        }
        return bytes;
    }

    private static long reported(Step step) {
        var end = step.end();
        var last = step.last();
        var output = step.output();
        var best = step.work().bestRound();
        var progress = step.progress();
        var checkpoint = step.checkpoint();
        return (end == null ? 0 : text(end.result()) + text(end.message())) + (last == null ? 0 : text(last.failure()))
                + (progress == null ? 0 : text(progress.message()))
                + (checkpoint == null ? 0 : checkpoint.data().size()) + (output == null ? 0 : output.size())
                + (best == null ? 0 : best.size());
    }

    /** Counts two bytes for each character. */
    public static long of(Decision decision) {
        return DECISION + (long) VOTER * decision.electorate().size() + 2 * decision.size()
                + texts(decision.rules().settings().fields().values());
    }

    /** Its usage by model and by part, and the decisions about its calls of tools. */
    public static long of(Account account) {
        return ACCOUNT_OR_PAUSE + (long) RECORD * account.models().size()
                + account.parts().stream().mapToLong(LedgerBytes::of).sum() + account.decided()
                        .stream()
                        .mapToLong(decided -> RECORD + text(decided.id()) + text(decided.tool()) + text(decided.by()))
                        .sum();
    }

    /** The call that waits for an approval or for other tasks, and their results. */
    public static long of(Pause pause) {
        var decision = pause.decision();
        return ACCOUNT_OR_PAUSE + text(pause.call().arguments()) + texts(pause.awaited())
                + texts(pause.results().values())
                + (decision == null ? 0 : text(decision.reason()));
    }

    private static long texts(Collection<String> texts) {
        long bytes = 0;
        for (var text : texts) {
            bytes += ELEMENT + text(text);
        }
        return bytes;
    }

    /** A snapshot has UTF-8. In the heap, one character beyond Latin-1 makes all characters of a string take two bytes. */
    private static long text(@Nullable String text) {
        if (text == null) {
            return 0;
        }
        long utf8 = TaskLimits.bytes(text);
        return utf8 == text.length() ? utf8 : Math.max(utf8, 2L * text.length());
    }
}
