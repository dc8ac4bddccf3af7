package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a task.
 *
 * @param path       empty for the task itself
 * @param phase      its state; also says what {@code deadline} means
 * @param count      its attempts so far
 * @param deadline   logged milliseconds, {@link #NEVER}: none
 * @param assignment the agent that holds it, or held it last
 * @param progress   the last report of any attempt
 * @param work       its last checkpoint, and the run time that was lost
 * @param startedAt  when the first attempt began, as shown to people
 * @param exitCode   of the last attempt that reported
 * @param end        how a subtask's step ended; null until then. The task's own step has one only while onExit runs
 * @param last of a subtask's step, a candidate or a check; null: none has reported its end
 * @param output null: no attempt has reported any
 */
public record Step(String path, StepPhase phase, Count count, long deadline, @Nullable Assignment assignment,
        @Nullable Progress progress, Work work, @Nullable Instant startedAt, @Nullable Integer exitCode,
        @Nullable End end,
        @Nullable LastAttempt last, @Nullable StepOutput output) {
    /** A wait for a service ends with its attempt, also if the agent has not said so. */
    public Step {
        if (progress != null && (assignment == null || !phase.held()) && progress.waiting()) {
            progress = new Progress(progress.percent(), "");
        }
    }

    /** No deadline. */
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * Numbers of attempts.
     *
     * @param begun   the present one while an agent holds it
     * @param stored  the last one whose result was stored, 0: none
     * @param charged retries that count towards the limit
     * @param resumed those that began from a checkpoint
     * @param fresh   whether the attempts since the last rerun ignore a result that is kept for reuse
     */
    public record Count(int begun, int stored, int charged, int resumed, boolean fresh) {
        static final Count NONE = new Count(0, 0, 0, 0, false);
    }

    /**
     * A report of how far a step has come.
     *
     * @param percent null: unknown
     * @param waiting whether the step waits for a service, which the message names
     */
    public record Progress(@Nullable Integer percent, String message, boolean waiting) {
        public Progress {
            // Releases up to 0.5.0 have stored a wait with only its message.
            waiting = waiting || message.startsWith("waits for the swarm's ");
        }

        public Progress(@Nullable Integer percent, String message) {
            this(percent, message, false);
        }
    }

    /** Data from which a later attempt resumes; numbered over all attempts. */
    public record Checkpoint(long number, Blob data, Instant takenAt) {}

    /**
     * The last checkpoint, and the work since.
     *
     * @param since      logged milliseconds since which the present attempt runs without a new checkpoint; {@link #NEVER}: no attempt runs
     * @param lostMillis run time of attempts that ended without a result, each since its last checkpoint
     * @param failedPatches a candidate's patches from the earlier rounds of the present vote
     * @param proofVote set only on the task's own step, and only if the task's vote uses the proof
     * @param bestRound of a candidate's earlier rounds; null: none of them has lowered the findings
     */
    public record Work(@Nullable Checkpoint checkpoint, long since, long lostMillis, List<FailedPatch> failedPatches,
            @Nullable ProofVote proofVote, @Nullable BestRound bestRound) {
        static final Work NONE = new Work(null, NEVER, 0, List.of(), null, null);

        public Work {
            failedPatches = List.copyOf(failedPatches);
        }

        public Work with(List<FailedPatch> failed) {
            return new Work(checkpoint, since, lostMillis, failed, proofVote, bestRound);
        }

        public Work with(@Nullable ProofVote vote) {
            return new Work(checkpoint, since, lostMillis, failedPatches, vote, bestRound);
        }

        public Work withBestRound(@Nullable BestRound best) {
            return new Work(checkpoint, since, lostMillis, failedPatches, proofVote, best);
        }

        public Work begun(long time) {
            return new Work(checkpoint, time, lostMillis, failedPatches, proofVote, bestRound);
        }

        public Work saved(Checkpoint next, long time) {
            return new Work(next, since == NEVER ? NEVER : time, lostMillis, failedPatches, proofVote, bestRound);
        }

        public Work kept() {
            return new Work(checkpoint, NEVER, lostMillis, failedPatches, proofVote, bestRound);
        }

        public Work lost(long time) {
            return new Work(checkpoint, NEVER, lostMillis + (since == NEVER ? 0 : Math.max(0, time - since)),
                    failedPatches, proofVote, bestRound);
        }
    }

    /**
     * A patch of an earlier round.
     *
     * @param content the same for equal patches
     * @param failure why its check has failed, or why it is not proven
     * @param next what the candidate does in the following round
     */
    public record FailedPatch(String content, String failure, Next next) {

        public enum Next {
            REPAIR,
            ADD_TEST,
            WITHDRAW_TEST
        }
    }

    /**
     * What a task keeps of a vote that uses the proof, because the task may outlive its decision.
     *
     * @param abstainedJudges how many judges gave no verdict
     * @param arbitrary whether the winner was one of several equals that no ballot has told apart
     * @param usesGroups whether its rules have the groups of feature level 11
     */
    public record ProofVote(int abstainedJudges, boolean arbitrary, boolean usesGroups) {}

    /**
     * How a subtask's step ended.
     *
     * @param result its output; null: none
     * @param chosen whether it is the candidate whose patch has won
     * @param reason of the task's own step: the reason of the task's outcome; null: none
     */
    public record End(Kind kind, @Nullable String result, boolean truncated, String message, boolean chosen,
            @Nullable String reason) {
        public End(Kind kind, @Nullable String result, boolean truncated, String message) {
            this(kind, result, truncated, message, false, null);
        }

        public enum Kind {
            COMPLETED,
            SKIPPED,
            FAILED,
            CANCELLED
        }
    }

    /**
     * The last attempt that has reported its end. The duration of a check limits that of the other checks.
     *
     * @param failure empty: it has not failed
     */
    public record LastAttempt(long millis, String failure) {}

    public static Step blocked(String path) {
        return new Step(path, StepPhase.BLOCKED, Count.NONE, NEVER, null, null, Work.NONE, null, null, null, null,
                null);
    }

    /** A copy that continues the attempt numbers of a replaced step which never ran; null: there was none. */
    public Step after(@Nullable Step other) {
        return other == null
                ? this
                : new Step(path, phase, other.count, deadline, assignment, progress, work, startedAt, exitCode, end,
                        last, output);
    }

    public int begun() {
        return count.begun();
    }

    public int stored() {
        return count.stored();
    }

    public int charged() {
        return count.charged();
    }

    public @Nullable Checkpoint checkpoint() {
        return work.checkpoint();
    }

    /** Whether it ran to its end or its condition skipped it; not if it was stopped or never began. */
    boolean done() {
        if (end == null) {
            return false;
        }
        return switch (end.kind()) {
            case COMPLETED, SKIPPED -> true;
            case FAILED -> begun() > 0;
            case CANCELLED -> false;
        };
    }

    /** The result that a subtask's step ended with; empty: none. */
    public String resultOrEmpty() {
        return end == null || end.result() == null ? "" : end.result();
    }

    public boolean hasCompleted() {
        return end != null && end.kind() == End.Kind.COMPLETED;
    }

    /** Whether this step is the candidate whose patch has won. */
    public boolean isChosen() {
        return end != null && end.chosen();
    }

    /** The agent that holds it now, or null. */
    public @Nullable Assignment holder() {
        return phase.held() ? assignment : null;
    }

    public Step to(StepPhase next, long until) {
        return new Step(path, next, count, until, assignment, progress, work, startedAt, exitCode, end, last, output);
    }

    /** Begins another attempt, which resumes from the last checkpoint if {@code resumes}. */
    public Step begin(StepPhase next, long until, boolean resumes) {
        var one = new Count(count.begun() + 1, count.stored(), count.charged(), count.resumed() + (resumes ? 1 : 0),
                count.fresh());
        return new Step(path, next, one, until, null, progress, work, startedAt, exitCode, end, last, output);
    }

    /** Undoes the assignment of an attempt that has not run, so that the next attempt has its number. */
    public Step unassigned() {
        var one = new Count(count.begun() - 1, count.stored(), count.charged(), count.resumed(), count.fresh());
        return new Step(path, StepPhase.WAITING, one, NEVER, null, progress, work, startedAt, exitCode, end, last,
                output);
    }

    /** Whether an agent got it ahead, and has not reported its start. */
    public boolean waitsAtAgent() {
        return phase == StepPhase.ASSIGNED && assignment != null && assignment.isAhead();
    }

    public Step with(Assignment to) {
        return new Step(path, phase, count, deadline, to, progress, work, startedAt, exitCode, end, last, output);
    }

    public Step started(Instant at) {
        return new Step(path, phase, count, deadline, assignment, progress, work, startedAt == null ? at : startedAt,
                exitCode, end, last, output);
    }

    public Step with(Progress report) {
        return new Step(path, phase, count, deadline, assignment, report, work, startedAt, exitCode, end, last, output);
    }

    public Step with(Work kept) {
        return new Step(path, phase, count, deadline, assignment, progress, kept, startedAt, exitCode, end, last,
                output);
    }

    /** Records that a result of the present attempt was stored. */
    public Step reported(@Nullable Integer code, Instant at) {
        var now = new Count(count.begun(), count.begun(), count.charged(), count.resumed(), count.fresh());
        return new Step(path, phase, now, deadline, assignment, progress, work, startedAt == null ? at : startedAt,
                code, end, last, output);
    }

    public Step ended(@Nullable End how) {
        return new Step(path, StepPhase.FINISHED, count, NEVER, assignment, progress, work, startedAt, exitCode, how,
                last, output);
    }

    public Step with(LastAttempt attempt) {
        return new Step(path, phase, count, deadline, assignment, progress, work, startedAt, exitCode, end, attempt,
                output);
    }

    public Step with(StepOutput produced) {
        return new Step(path, phase, count, deadline, assignment, progress, work, startedAt, exitCode, end, last,
                produced);
    }

    /** The output of the attempt that has ended the step; null: the step has not ended, or that attempt has reported none. */
    public @Nullable StepOutput finalOutput() {
        // A step that a rerun has reset, and that has then ended without running, has no assignment.
        return phase == StepPhase.FINISHED && assignment != null && output != null && output.attempt() == begun()
                ? output
                : null;
    }

    /** The step before a rerun. Attempts go on counting, because agents and Jobs know them by their numbers. */
    public Step reset(boolean resumes) {
        return reset(resumes, false);
    }

    /** @param fresh see {@link Count} */
    public Step reset(boolean resumes, boolean fresh) {
        return new Step(path, StepPhase.BLOCKED, new Count(count.begun(), count.stored(), 0, count.resumed(), fresh),
                NEVER,
                null, null, resumes ? work.kept() : Work.NONE, null, null, null, null, output);
    }

    /** Why it has failed; null: it has not. A step that was cancelled while it waited for its retry counts as failed. */
    public @Nullable String failure() {
        if (end != null && end.kind() == End.Kind.CANCELLED && last != null && !last.failure().isEmpty()) {
            return last.failure();
        }
        return end != null && end.kind() == End.Kind.FAILED ? end.message() : null;
    }

    public Step charge() {
        var one = new Count(count.begun(), count.stored(), count.charged() + 1, count.resumed(), count.fresh());
        return new Step(path, phase, one, deadline, assignment, progress, work, startedAt, exitCode, end, last, output);
    }

    /** The path of this step's hedge, or of the step that this hedge repeats. */
    public String twinPath() {
        return path.startsWith(StepKey.HEDGE)
                ? StepKey.SUB + path.substring(StepKey.HEDGE.length())
                : StepKey.HEDGE + path.substring(StepKey.SUB.length());
    }
}
