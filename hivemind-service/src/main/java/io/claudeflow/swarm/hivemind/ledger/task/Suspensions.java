package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import java.time.Duration;

/** What a suspension does to conversations and judges, so that no answer of a model is paid for twice. */
public final class Suspensions {
    /** How much longer than other steps such a conversation may take to stop. The model gateway gives up a call sooner by default. */
    public static final Duration LONGEST_CALL = Duration.ofHours(1);
    /** The UID of a judge is that of the judged task, this text, and the round and the voter. */
    public static final String JUDGE = "/judge/";

    private Suspensions() {}

    /** Whether the step may finish its call. It then runs the tools that the answer names, so these must have no effect outside of its own folder. */
    public static boolean finishesCall(Task task, Step step) {
        var spec = task.spec();
        return task.termination() == null && spec.prompts(step.path())
                && (spec.votesOnPatches() || spec.llm().tools().isEmpty());
    }

    public static boolean isJudge(Task task) {
        return task.uid().contains(JUDGE);
    }

    /** Stops the time of a judge, or starts it again in full, as for the round in which it votes. */
    public static Task withTime(Task task, long time) {
        var limit = task.spec().timeouts().deadline();
        if (limit == null || !isJudge(task)) {
            return task;
        }
        var birth = task.birth();
        return new Task(task.about(),
                new Task.Birth(birth.order(), birth.at(), birth.time(),
                        task.suspended() ? Step.NEVER : time + limit.toMillis(), birth.choice()),
                task.seq(), task.steps(), task.suspended(), task.termination(), task.outcome(), task.transitions());
    }
}
