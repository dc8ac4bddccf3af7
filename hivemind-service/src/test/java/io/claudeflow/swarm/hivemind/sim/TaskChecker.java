package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Invariants of each change of one task: the permitted transitions of its steps (DESIGN.md of the ledger), its attempts and its end. */
final class TaskChecker {
    /** Phases that no step of a suspended task may have, because something runs or is about to. */
    private static final Set<StepPhase> ACTIVE = EnumSet.of(StepPhase.WAITING, StepPhase.BACKOFF, StepPhase.ASSIGNED,
            StepPhase.RUNNING, StepPhase.JOB_WANTED, StepPhase.JOB_RUNNING);

    private TaskChecker() {}

    /** @param before null: the task is new */
    static void check(@Nullable Task before, Task after) {
        if (before != null) {
            Violation.unless(before.outcome() == null, "a task changed after its end", after);
            Violation.unless(after.about().generation() >= before.about().generation(), "its generation went back",
                    after);
            after.steps().forEach(step -> step(before.step(step.path()), step, after));
        }
        GraphChecker.check(before, after);
        Violation.unless(after.root().phase() == StepPhase.FINISHED == (after.outcome() != null),
                "an end without a result", after);
        var outcome = after.outcome();
        if (outcome == null) {
            Violation.unless(
                    !after.suspended() || after.steps().stream().noneMatch(one -> ACTIVE.contains(one.phase())),
                    "suspended, but not all of it", after);
        } else if (after.spec().strategy() == Strategy.CONSENSUS) {
            Violation.unless(
                    outcome.result() == null || after.steps()
                            .stream()
                            .anyMatch(one -> outcome.result().equals(mark(after, one))),
                    "nobody has answered so", after);
        } else if (after.spec().workflow().none() || after.root().stored() > 0) {
            Violation.unless(outcome.result() == null || outcome.result().equals(mark(after, after.root())),
                    "a result of another attempt", after);
        }
    }

    private static void step(@Nullable Step was, Step now, Task after) {
        if (was == null
                && (after.spec().strategy() == Strategy.CONSENSUS || now.path().startsWith(StepKey.HEDGE))) {
            return;
        }
        if (was == null) {
            throw new Violation("a step that was not there: " + after);
        }
        Violation.unless(
                was.phase() == now.phase() || next(was.phase()).contains(now.phase()) || rests(was, now),
                "no such way", after);
        boolean begins = was.phase() != now.phase()
                && (now.phase() == StepPhase.JOB_WANTED
                        || now.phase() == StepPhase.ASSIGNED && was.phase() != StepPhase.JOB_WANTED);
        var holder = was.holder();
        boolean returned = holder != null && holder.isAhead() && now.assignment() == null;
        Violation.unless(now.begun() == was.begun() + (begins ? 1 : 0) - (returned ? 1 : 0), "an attempt too many",
                after);
        checkpoint(was, now, begins, after);
        if (now.stored() != was.stored()) {
            Violation.unless(
                    was.phase().underWay() && now.stored() == was.begun() && now.stored() > was.stored(),
                    "a result of an attempt that nobody holds", after);
            var said = after.spec().workflow().none() && after.spec().strategy() != Strategy.CONSENSUS
                    ? after.transitions().getLast().message()
                    : "";
            Violation.unless(!said.contains(Witness.MARK) || said.contains(mark(after, now)),
                    "a report of another attempt", after);
        }
    }

    /** A hedge that has not begun waits for the next attempt of its straggler, or for its start time. */
    private static boolean rests(Step was, Step now) {
        return was.path().startsWith(StepKey.HEDGE) && now.begun() == 0
                && (now.phase() == StepPhase.BLOCKED || now.phase() == StepPhase.BACKOFF);
    }

    /** A checkpoint must come from the present attempt, and numbers must grow over all attempts; an attempt resumes from the last one. */
    private static void checkpoint(Step was, Step now, boolean begins, Task after) {
        var before = was.checkpoint();
        var saved = now.checkpoint();
        if (saved == null || saved.equals(before)) {
            Violation.unless(saved == before || saved != null, "a checkpoint is gone", after);
        } else {
            Violation.unless(before == null || saved.number() > before.number(), "a checkpoint went back", after);
            var by = was.holder();
            Violation.unless(by != null && data(saved).equals(
                    Witness.mark(after.uid(), was.path(), was.begun(), by.agentUid())),
                    "a checkpoint of another attempt: " + data(saved), after);
        }
        boolean resumes = begins && after.spec().resume().enabled() && before != null;
        Violation.unless(now.count().resumed() == was.count().resumed() + (resumes ? 1 : 0),
                "an attempt that goes on is not counted so", after);
        Violation.unless(now.work().lostMillis() >= was.work().lostMillis(), "lost work was found", after);
    }

    static String data(Step.Checkpoint checkpoint) {
        return new String(checkpoint.data().bytes(), StandardCharsets.UTF_8);
    }

    /** The expected result of the last stored attempt, from the agent that held it. */
    static String mark(Task task, Step step) {
        var by = step.assignment();
        return Witness.mark(task.uid(), step.path(), step.stored(), by == null ? "" : by.agentUid());
    }

    /** The phases that may follow a step's phase. */
    private static Set<StepPhase> next(StepPhase from) {
        return switch (from) {
            case ELECTING -> EnumSet.of(StepPhase.BLOCKED, StepPhase.SUSPENDED, StepPhase.FINISHED);
            case BLOCKED -> EnumSet.of(StepPhase.DECIDING, StepPhase.QUEUED, StepPhase.WAITING, StepPhase.SUSPENDED,
                    StepPhase.JOB_WANTED, StepPhase.FINISHED);
            case DECIDING -> EnumSet.of(StepPhase.QUEUED, StepPhase.WAITING, StepPhase.SUSPENDED,
                    StepPhase.JOB_WANTED, StepPhase.FINISHED);
            case QUEUED, BACKOFF ->
                EnumSet.of(StepPhase.WAITING, StepPhase.SUSPENDED, StepPhase.JOB_WANTED, StepPhase.FINISHED);
            case WAITING -> EnumSet.of(StepPhase.ASSIGNED, StepPhase.SUSPENDED, StepPhase.FINISHED);
            case SUSPENDED -> EnumSet.of(StepPhase.WAITING, StepPhase.ELECTING, StepPhase.JOB_WANTED,
                    StepPhase.FINISHED);
            case JOB_WANTED -> EnumSet.of(StepPhase.ASSIGNED, StepPhase.JOB_RUNNING, StepPhase.BACKOFF,
                    StepPhase.SUSPENDED, StepPhase.FINISHED);
            case JOB_RUNNING -> EnumSet.of(StepPhase.BACKOFF, StepPhase.SUSPENDED, StepPhase.FINISHED);
            case ASSIGNED -> EnumSet.of(StepPhase.RUNNING, StepPhase.CANCELLING, StepPhase.WAITING,
                    StepPhase.JOB_WANTED, StepPhase.BACKOFF, StepPhase.FINISHED);
            case RUNNING -> EnumSet.of(StepPhase.CANCELLING, StepPhase.WAITING, StepPhase.JOB_WANTED,
                    StepPhase.BACKOFF, StepPhase.FINISHED);
            case CANCELLING -> EnumSet.of(StepPhase.SUSPENDED, StepPhase.WAITING, StepPhase.JOB_WANTED,
                    StepPhase.BACKOFF, StepPhase.FINISHED);
            case FINISHED -> EnumSet.noneOf(StepPhase.class);
        };
    }
}
