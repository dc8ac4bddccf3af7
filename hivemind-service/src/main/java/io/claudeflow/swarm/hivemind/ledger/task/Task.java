package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.step.StepTree;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskTransition;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.voting.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task with its steps, as the ledger stores it.
 *
 * @param about       the submitter's latest version of it
 * @param birth       when it was submitted
 * @param seq         of its last change
 * @param steps       first the step "", which is the task itself and whose end is the task's; then those of each subtask, in
 *                    the order of the spec; then hedges, candidates, checks and onExit
 * @param suspended   whether nothing of it may run for now
 * @param termination set once its end is requested
 * @param outcome     set once it has ended
 * @param transitions the last {@value #TRANSITIONS}, oldest first
 */
public record Task(About about, Birth birth, long seq, List<Step> steps, boolean suspended,
        @Nullable TerminationRequest termination,
        @Nullable Outcome outcome, List<TaskTransition> transitions) {
    public static final int TRANSITIONS = 16;

    private static final int AMPLE_START_SECONDS = 5;

    public Task {
        steps = TaskSteps.of(steps);
        transitions = List.copyOf(transitions);
    }

    /**
     * What was submitted.
     *
     * @param submitter the account that owns it
     * @param submittedBy the name of a person, or empty
     * @param defaultBudget whether its prompts have the default budget while it sets no limit; false for a task that an earlier release has accepted
     */
    public record About(String uid, TaskOrigin origin, String namespace, String name, String submitter,
            long generation, TaskSpec spec, String traceparent, String submittedBy, boolean defaultBudget) {
        public About(String uid, TaskOrigin origin, String namespace, String name, String submitter, long generation,
                TaskSpec spec, String traceparent) {
            this(uid, origin, namespace, name, submitter, generation, spec, traceparent, "");
        }

        public About(String uid, TaskOrigin origin, String namespace, String name, String submitter, long generation,
                TaskSpec spec, String traceparent, String submittedBy) {
            this(uid, origin, namespace, name, submitter, generation, spec, traceparent, submittedBy, false);
        }

        public About at(long next, int priority) {
            return new About(uid, origin, namespace, name, submitter, next, spec.withPriority(priority), traceparent,
                    submittedBy, defaultBudget);
        }

        /** A copy with another spec. */
        public About with(TaskSpec other) {
            return new About(uid, origin, namespace, name, submitter, generation, other, traceparent, submittedBy,
                    defaultBudget);
        }

        public About withDefaultBudget() {
            return new About(uid, origin, namespace, name, submitter, generation, spec, traceparent, submittedBy, true);
        }

        public About with(Strategy strategy) {
            return with(spec.with(strategy));
        }

        public About in(Topology topology) {
            var arranged = spec.workflow().in(topology);
            return arranged.equals(spec.workflow())
                    ? this
                    : with(spec.with(arranged));
        }
    }

    /**
     * Its submission.
     *
     * @param order    the sequence number
     * @param at       as shown to people
     * @param time     logged milliseconds
     * @param deadline logged milliseconds of the task's deadline, {@link Step#NEVER}: none
     * @param choice   why the ledger chose its strategy; null: the submitter did
     */
    public record Birth(long order, Instant at, long time, long deadline, @Nullable String choice) {}

    /** A request to end the task. */
    public record TerminationRequest(Kind kind, String reason) {
        public enum Kind {
            /** Cancelled by its submitter or an operator. */
            CANCEL,
            /** Cancelled by the restore of a backup, because it may have run since the backup. */
            RESTORED,
            /** Its resource is gone: it is removed from the ledger as soon as it ends, without an acknowledgement. */
            FORGET,
            /** Its deadline has passed. */
            DEADLINE,
            /** A subtask that is not optional has failed. */
            SUBTASK_FAILED,
            /** The agents that did it agreed on an answer. */
            DECIDED,
            /** The agents that did it did not agree. */
            UNDECIDED
        }
    }

    public String uid() {
        return about.uid();
    }

    public TaskSpec spec() {
        return about.spec();
    }

    /** The step of the task itself. */
    public Step root() {
        return Objects.requireNonNull(step(""));
    }

    /** The step with that path, or null. */
    public @Nullable Step step(String path) {
        int at = indexed().find(path);
        return at < 0 ? null : steps.get(at);
    }

    private TaskSteps indexed() {
        return (TaskSteps) steps;
    }

    /** Its steps, for queries that must not look at each of them. */
    public StepTree tree() {
        return indexed().tree();
    }

    /** The given number of steps, starting at that path. */
    StepTree range(String first, int count) {
        int from = indexed().find(first);
        return tree().range(from, from + count);
    }

    /**
     * The steps that may differ from those of another state of this task, in order; all of them if there is no other state, or if the
     * submitter has changed the task between the two. The cost depends on the number of these steps only.
     */
    public List<Step> stepsUnlike(@Nullable Task other) {
        if (other == null || steps.size() == 1 && other.steps.size() == 1 || changedSince(other)) {
            return steps;
        }
        var unlike = new ArrayList<Step>();
        tree().unshared(other.tree(), unlike::add);
        return unlike;
    }

    /** Whether only the elected agent may do that step, because its answer is its ballot. */
    public boolean bindsAgent(Step step) {
        return step.path().startsWith(StepKey.CANDIDATE) && !spec().votesOnPatches();
    }

    /** Whether the step is an item whose agent may take a second to report its start. The strategy adaptive measures from that report. */
    public boolean mayReportStartLate(String path) {
        return path.startsWith(StepKey.SUB) && spec().workflow().item(path) != null && birth.choice() == null
                && spec().timeouts().start().toSeconds() >= AMPLE_START_SECONDS;
    }

    /** Whether the step is one of many prompts, of which an agent may report nothing but the result. */
    public boolean isQuiet(String path) {
        return spec().onlyConverses(path) && mayReportStartLate(path)
                && Integer.parseInt(path.substring(path.lastIndexOf('/') + 1)) >= TaskData.LOGGED_PROMPTS;
    }

    /** The steps of its candidates, including those that have not run since a retry. */
    public List<Step> candidates() {
        return steps.stream().filter(step -> step.path().startsWith(StepKey.CANDIDATE)).toList();
    }

    /** The candidate whose patch has won. */
    public Optional<Step> winner() {
        return steps.stream().filter(Step::isChosen).findFirst();
    }

    /** The answer of one agent, in a task that several agents do; empty: none. */
    public String answer(String agentUid) {
        return answers().getOrDefault(agentUid, "");
    }

    /** The answers of all its candidates, by their agents' UIDs. */
    public Map<String, String> answers() {
        var answers = new HashMap<String, String>();
        for (var step : steps) {
            var by = step.assignment();
            if (by != null && step.path().startsWith(StepKey.CANDIDATE)) {
                answers.putIfAbsent(by.agentUid(), step.resultOrEmpty());
            }
        }
        return answers;
    }

    /**
     * The option that only this agent gave as its answer, and which it therefore may not judge; -1: there is none.
     *
     * @param decision about this task
     */
    public int own(Decision decision, String agentUid) {
        // The leader chooses what a model judges, and counts an answer that has a majority for its authors.
        if (!decision.rules().judged() || decision.rules().judgedByModels()) {
            return -1;
        }
        var answer = answer(agentUid);
        long alike = candidates().stream().filter(step -> step.resultOrEmpty().equals(answer)).count();
        return alike > 1 ? -1 : decision.question().indexOfContent(answer);
    }

    /** The approximate size, in characters and bytes, of what submitters and agents have sent for it. */
    public long size() {
        long size = spec().size() + (outcome == null || outcome.result() == null ? 0 : outcome.result().length());
        for (var step : steps) {
            var checkpoint = step.checkpoint();
            size += step.resultOrEmpty().length() + (checkpoint == null ? 0 : checkpoint.data().size());
        }
        return size;
    }

    /** The key of a step's present attempt, or of its next one while none is under way. */
    public StepKey key(Step step) {
        boolean present = step.phase().underWay() || step.phase() == StepPhase.FINISHED;
        return new StepKey(uid(), step.path(), present ? step.begun() : step.begun() + 1);
    }

    /** Whether any of it runs or has run: from then on its spec is fixed. */
    public boolean begun() {
        return terminal() || root().end() != null || startedAt() != null || tree().any(StepTrait.HELD);
    }

    /** Whether that spec would leave the task as it is, apart from its priority. */
    public boolean does(TaskSpec other, Topology topology) {
        var same = about.with(other.toBuilder().priority(spec().priority()).warnings(spec().warnings()).build())
                .in(topology)
                .spec();
        return (birth.choice() == null ? same : same.with(spec().strategy())).equals(spec());
    }

    /** Whether its submitter has changed it since. */
    public boolean changedSince(Task before) {
        return about.generation() != before.about.generation();
    }

    public boolean terminal() {
        return outcome != null;
    }

    /** A task whose first step has ended stays RUNNING between its steps, unless it is suspended. */
    public TaskPhase phase() {
        if (outcome != null) {
            return outcome.phase();
        }
        if (tree().any(StepTrait.RUNNING)) {
            return TaskPhase.RUNNING;
        }
        if (suspended || paused()) {
            return TaskPhase.SUSPENDED;
        }
        return tree().any(StepTrait.FINISHED) ? TaskPhase.RUNNING : TaskPhase.PENDING;
    }

    /** Whether the task has not ended and is not suspended, but none of its steps runs. Between two steps its phase is still RUNNING. */
    public boolean waits() {
        return outcome == null && !suspended && !paused() && !tree().any(StepTrait.RUNNING);
    }

    /** Whether a step is in a {@code Pause}, and no other one can go on. */
    private boolean paused() {
        return termination == null && tree().any(StepTrait.SUSPENDED) && !tree().any(StepTrait.READY)
                && !tree().any(StepTrait.HELD);
    }

    /** Names of the agents that hold a step of it. */
    public List<String> holders() {
        return tree().having(StepTrait.HELD)
                .map(Step::holder)
                .filter(Objects::nonNull)
                .map(Assignment::agentName)
                .distinct()
                .toList();
    }

    /** When the first attempt of any step began; null: none has. */
    @Nullable
    public Instant startedAt() {
        return tree().totals().startedAt();
    }

    public Task with(Step changed) {
        return new Task(about, birth, seq, indexed().with(changed), suspended, termination, outcome, transitions);
    }

    /** With further steps, which replace those with the same paths. */
    public Task and(List<Step> more) {
        var next = indexed();
        for (var step : more) {
            next = next.find(step.path()) < 0 ? next.and(step) : next.with(step);
        }
        return new Task(about, birth, seq, next, suspended, termination, outcome, transitions);
    }

    public Task with(About said, boolean waits) {
        return new Task(said, birth, seq, steps, waits, termination, outcome, transitions);
    }

    public Task with(TerminationRequest wanted) {
        return new Task(about, birth, seq, steps, suspended, wanted, outcome, transitions);
    }

    public Task with(Outcome end) {
        return new Task(about, birth, seq, steps, suspended, termination, end, transitions);
    }

    public Task at(long changed) {
        return new Task(about, birth, changed, steps, suspended, termination, outcome, transitions);
    }

    /** Adds a transition. A checkpoint replaces a checkpoint right before it, so that checkpoints do not push out other transitions. */
    public Task with(TaskTransition transition) {
        var next = new ArrayList<>(transitions);
        if (!next.isEmpty() && transition.kind().equals("Checkpointed")
                && next.getLast().kind().equals("Checkpointed")) {
            next.removeLast();
        }
        next.add(transition);
        if (next.size() > TRANSITIONS) {
            next.removeFirst();
        }
        return new Task(about, birth, transition.seq(), steps, suspended, termination, outcome, next);
    }
}
