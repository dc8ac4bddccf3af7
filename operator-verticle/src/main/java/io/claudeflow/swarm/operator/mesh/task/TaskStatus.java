package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.DataStatus;
import io.claudeflow.swarm.api.v1alpha1.task.ItemsStatus;
import io.claudeflow.swarm.api.v1alpha1.task.ProofStatus;
import io.claudeflow.swarm.api.v1alpha1.task.ReuseStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.CheckpointStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.DecisionStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.StrategyStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.SubtaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.TaskStatusBuilder;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement.WaitingPart;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a SwarmTask's status. */
final class TaskStatus {
    static final List<ConditionState> NOT_ENDED = List.of(
            ConditionState.no(ConditionCatalog.COMPLETE, ConditionCatalog.RUNNING, "It has not ended."),
            ConditionState.no(ConditionCatalog.FAILED, ConditionCatalog.RUNNING, "It has not ended."));
    private static final Duration EXACT = Duration.ofSeconds(10);
    /** Most agents that a status names. */
    private static final int AGENTS = 128;
    /** Longer arguments of a call are left out of a message, because a part of them could mislead. */
    private static final int SHOWN_ARGUMENTS = 1_000;

    private final SwarmTask task;
    private final SwarmId swarm;
    private final Instant now;
    private final SwarmTaskStatus before;

    private TaskStatus(SwarmTask task, SwarmId swarm, Instant now) {
        this.task = task;
        this.swarm = swarm;
        this.now = now;
        this.before = task.getStatus() == null ? SwarmTaskStatus.builder().build() : task.getStatus();
    }

    /**
     * Status of a task that is in the ledger.
     *
     * @param job name of the last attempt's Job, null: it has none
     * @param refused why its last change was refused; null: it was accepted, or an earlier operator has reported it already
     * @param placement why it waits; null: it does not wait, or the reason is unknown
     */
    static SwarmTaskStatus of(SwarmTask task, SwarmId swarm, TaskState state, @Nullable String job,
            @Nullable ConditionState refused, @Nullable TaskPlacement placement, Instant now) {
        return new TaskStatus(task, swarm, now).known(state, job, refused, placement);
    }

    /** Condition Accepted of a task whose last change was refused; the task goes on unchanged. */
    static ConditionState changeRefused(String reason) {
        return ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.CHANGE_REFUSED,
                "The last change of its spec was not taken: " + reason);
    }

    /** Whether the status is for the present generation of the spec. */
    static boolean observed(SwarmTask task) {
        return task.getMetadata().getGeneration().equals(task.getStatus().observedGeneration());
    }

    /** Status of an ended task for a new generation: later changes of the spec do not affect it. */
    static SwarmTaskStatus seen(SwarmTask task) {
        var said = task.getStatus();
        var generation = task.getMetadata().getGeneration();
        return said.toBuilder()
                .observedGeneration(generation)
                .conditions(said.conditions()
                        .stream()
                        .map(condition -> new ConditionBuilder(condition).withObservedGeneration(generation).build())
                        .toList())
                .build();
    }

    /** Status of an ended task whose rerun is refused. */
    static SwarmTaskStatus notRerun(SwarmTask task, String reason, Instant now) {
        var seen = seen(task);
        var accepted = Conditions.of(List.of(changeRefused("spec.rerun: " + reason)), seen.conditions(),
                task.getMetadata().getGeneration(), now);
        return seen.toBuilder()
                .rerun(TaskRerun.number(task))
                .conditions(Stream.concat(
                        seen.conditions()
                                .stream()
                                .filter(condition -> !condition.getType().equals(ConditionCatalog.ACCEPTED)),
                        accepted.stream()).toList())
                .build();
    }

    /** Status of a task that is not in the ledger, with the reason. */
    static SwarmTaskStatus held(SwarmTask task, SwarmId swarm, Phase phase, ConditionState accepted, Instant now) {
        return new TaskStatus(task, swarm, now).unknown(phase, accepted);
    }

    /** Status of a task that asks for something that is not planned. */
    static SwarmTaskStatus unplanned(SwarmTask task, SwarmId swarm, String sentence, Instant now) {
        var status = new TaskStatus(task, swarm, now);
        return status.base(Phase.FAILED)
                .message(sentence)
                .finishedAt(time(now))
                .conditions(status.conditions(
                        List.of(ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.NOT_AVAILABLE, sentence)),
                        outcome(Phase.FAILED, ConditionCatalog.NOT_AVAILABLE, sentence)))
                .build();
    }

    /** Status of a task that was cancelled before it was submitted. */
    static SwarmTaskStatus cancelled(SwarmTask task, SwarmId swarm, Instant now) {
        var status = new TaskStatus(task, swarm, now);
        var sentence = task.getSpec().schedule() == null
                ? "It was cancelled before it was submitted."
                : "The schedule is cancelled, and starts no more runs.";
        return status.base(Phase.CANCELLED)
                .message(sentence)
                .finishedAt(time(now))
                .conditions(status.conditions(List.of(), outcome(Phase.CANCELLED, "", sentence)))
                .build();
    }

    private SwarmTaskStatus unknown(Phase phase, ConditionState accepted) {
        return base(phase).message(accepted.message()).conditions(conditions(List.of(accepted), NOT_ENDED)).build();
    }

    private SwarmTaskStatus known(TaskState state, @Nullable String job, @Nullable ConditionState refused,
            @Nullable TaskPlacement placement) {
        var accepted = accepted(refused);
        var approval = approval(state);
        var facts = new ArrayList<>(List.of(accepted));
        decided(state.decision()).ifPresent(facts::add);
        approval.ifPresent(facts::add);
        var failure = state.reason() == null ? ConditionCatalog.EXIT_CODE : state.reason();
        var progress = state.phase() == TaskPhase.COMPLETED
                && state.progressPercent() != null ? Integer.valueOf(100) : state.progressPercent();
        return base(phase(state)).attempts(state.attempts())
                .assignedAgents(state.agents().stream().limit(AGENTS).toList())
                .placedBy(state.placedBy())
                .progress(progress)
                .message(accepted.status() == ConditionState.Status.FALSE
                        ? accepted.message()
                        : approval.map(ConditionState::message).orElse(message(state, placement)))
                .exitCode(state.exitCode())
                .resumeCount(state.saved().resumeCount() == 0 ? null : Integer.valueOf(state.saved().resumeCount()))
                .checkpoint(checkpoint(state))
                .lostWork(lost(state))
                .jobName(job)
                .subtasks(state.subtasks().stream().map(one -> subtask(one, placement)).toList())
                .result(state.result())
                .resultTruncated(state.resultTruncated() ? true : null)
                .startedAt(time(state.startedAt()))
                .finishedAt(time(state.finishedAt()))
                .duration(duration(state))
                .decisionId(state.decision() == null ? null : state.decision().id())
                .decision(decision(state.decision()))
                .strategy(strategy(state.chosen()))
                .usage(TaskUsage.of(state.llm()))
                .decidedApprovals(TaskUsage.approvals(state, before.decidedApprovals()))
                .proof(Optional.ofNullable(state.output().proof())
                        .map(proof -> new ProofStatus(proof.proven(), proof.reason(), proof.message(), proof.tests(),
                                proof.review(), proof.expectations()))
                        .orElse(null))
                .reuse(Optional.ofNullable(state.output().reuse())
                        .map(items -> new ReuseStatus(items.reused(), items.ran()))
                        .orElse(null))
                .items(Optional.ofNullable(state.output().items())
                        .map(items -> new ItemsStatus(items.total(), items.failed(), items.toCheck(),
                                items.firstFailure(), items.toCheckWarning()))
                        .orElse(null))
                .warnings(state.output().warnings())
                .codes(codes(state, placement))
                .data(state.output()
                        .data()
                        .stream()
                        .map(total -> new DataStatus(total.kind(), total.pieces(), total.bytes()))
                        .toList())
                .conditions(conditions(facts, outcome(phase(state), failure, sentence(state))))
                .build();
    }

    private TaskStatusBuilder base(Phase phase) {
        return SwarmTaskStatus.builder()
                .phase(phase)
                .observedGeneration(task.getMetadata().getGeneration())
                .clusterUid(swarm.clusterUid())
                .ledgerUid(before.ledgerUid())
                .corrections(before.corrections())
                .decidedApprovals(before.decidedApprovals())
                .rerun(TaskRerun.number(task))
                .traceId(task.ledgerUid().replace("-", ""));
    }

    private List<Condition> conditions(List<ConditionState> facts, List<ConditionState> outcome) {
        var all = Stream.of(List.of(ClusterResolution.resolved(swarm.cluster())), facts, outcome).flatMap(List::stream);
        return Conditions.of(all.toList(), before.conditions(), task.getMetadata().getGeneration(), now);
    }

    private ConditionState accepted(@Nullable ConditionState refused) {
        if (refused != null) {
            return refused;
        }
        return Conditions.find(before.conditions(), ConditionCatalog.ACCEPTED)
                .filter(said -> said.getReason().equals(ConditionCatalog.CHANGE_REFUSED)
                        && task.getMetadata().getGeneration().equals(said.getObservedGeneration()))
                .map(said -> ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.CHANGE_REFUSED,
                        said.getMessage()))
                .orElseGet(() -> ConditionState.yes(ConditionCatalog.ACCEPTED, ConditionCatalog.SUBMITTED,
                        "It is in the ledger."));
    }

    private Optional<ConditionState> approval(TaskState state) {
        var calls = state.llm() == null || state.phase().terminal()
                ? List.<LlmState.Approval>of()
                : state.llm().approvals();
        return calls.stream()
                .findFirst()
                .map(call -> ConditionState.yes(ConditionCatalog.INPUT_REQUIRED, ConditionCatalog.APPROVAL,
                        "The model wants to call " + call.tool() + (call.arguments().length() <= SHOWN_ARGUMENTS
                                ? " with " + call.arguments()
                                : "; swarm task chat shows the long arguments")
                                + ". Decide with: swarm task approve|reject " + task.getMetadata().getName() + " "
                                + call.id()));
    }

    private static @Nullable StrategyStatus strategy(@Nullable ChosenStrategy chosen) {
        return chosen == null
                ? null
                : new StrategyStatus(chosen.strategy().name().toLowerCase(Locale.ROOT), chosen.reason());
    }

    private @Nullable DecisionStatus decision(@Nullable DecisionState decision) {
        return decision == null || decision.margin() == null
                ? null
                : new DecisionStatus(decision.outcome(), decision.margin(),
                        task.getSpec().inputs().isEmpty() ? null : decision.option());
    }

    private static Optional<ConditionState> decided(@Nullable DecisionState decision) {
        return Optional.ofNullable(decision).map(now -> switch (now.state()) {
            case "Electing" ->
                ConditionState.no(ConditionCatalog.DECIDED, ConditionCatalog.TOO_FEW_CANDIDATES, now.message());
            case "Provisional" ->
                ConditionState.no(ConditionCatalog.DECIDED, ConditionCatalog.PROVISIONAL, now.message());
            case "Closed" -> ConditionCatalog.SELECTED.equals(now.outcome())
                    ? ConditionState.yes(ConditionCatalog.DECIDED, ConditionCatalog.SELECTED, now.message())
                    : ConditionState.no(ConditionCatalog.DECIDED, ConditionCatalog.UNDECIDED, now.message());
            default -> ConditionState.no(ConditionCatalog.DECIDED, ConditionCatalog.VOTING, now.message());
        });
    }

    /**
     * The conditions Complete and Failed.
     *
     * @param reason of the condition Failed, if the phase is Failed
     * @param message if the phase is Failed or Cancelled
     */
    static List<ConditionState> outcome(Phase phase, String reason, String message) {
        return switch (phase) {
            case COMPLETED -> List.of(
                    ConditionState.yes(ConditionCatalog.COMPLETE, ConditionCatalog.COMPLETED, "It succeeded."),
                    ConditionState.no(ConditionCatalog.FAILED, ConditionCatalog.COMPLETED, "It succeeded."));
            case FAILED -> List.of(ConditionState.no(ConditionCatalog.COMPLETE, ConditionCatalog.FAILED, message),
                    ConditionState.yes(ConditionCatalog.FAILED, reason, message));
            case CANCELLED -> List.of(ConditionState.no(ConditionCatalog.COMPLETE, ConditionCatalog.CANCELLED, message),
                    ConditionState.yes(ConditionCatalog.FAILED, ConditionCatalog.CANCELLED, message));
            default -> NOT_ENDED;
        };
    }

    private static List<String> codes(TaskState state, @Nullable TaskPlacement placement) {
        var first = placement == null || state.phase() != TaskPhase.PENDING ? null : placement.first();
        return first != null && first.reason() == TaskPlacement.Reason.AGENTS_BUSY
                ? List.of(TaskCodes.AGENTS_BUSY)
                : state.output().codes();
    }

    private static String sentence(TaskState state) {
        var message = state.message();
        if (message != null && !message.isBlank()) {
            return message;
        }
        return state.exitCode() == null
                ? "It did not end well."
                : "The script ended with exit code " + state.exitCode()
                        + ".";
    }

    private static @Nullable String message(TaskState state, @Nullable TaskPlacement placement) {
        var waits = placement == null ? null : placement.message();
        var said = state.message() == null ? state.progressMessage() : state.message();
        return switch (state.phase()) {
            case FAILED, CANCELLED -> sentence(state);
            case PENDING -> waits == null ? said : waits;
            case RUNNING -> waits != null && PlacementReasons.betweenSteps(state) ? waits : said;
            case SUSPENDED -> said;
            case COMPLETED -> withWarnings(said, state.output().warnings().size());
        };
    }

    private static @Nullable String withWarnings(@Nullable String message, int count) {
        return count == 0 ? message : message + "; " + count + (count == 1 ? " warning" : " warnings");
    }

    private static Phase phase(TaskState state) {
        return switch (state.phase()) {
            case PENDING -> Phase.PENDING;
            case RUNNING -> Phase.RUNNING;
            case SUSPENDED -> Phase.SUSPENDED;
            case COMPLETED -> Phase.COMPLETED;
            case FAILED -> Phase.FAILED;
            case CANCELLED -> Phase.CANCELLED;
        };
    }

    private static SubtaskStatus subtask(SubtaskState state, @Nullable TaskPlacement placement) {
        var reason = placement == null || state.phase() != SubtaskState.Phase.PENDING
                ? Optional.<String>empty()
                : placement.waiting()
                        .stream()
                        .filter(part -> state.name().equals(part.subtask()))
                        .map(WaitingPart::message)
                        .findFirst();
        return new SubtaskStatus(state.name(), state.phase().word(), state.done() + "/" + state.of(), state.agents(),
                reason.orElse(state.message()));
    }

    private static @Nullable CheckpointStatus checkpoint(TaskState state) {
        var number = state.saved().checkpoint();
        return number == null
                ? null
                : new CheckpointStatus(Math.toIntExact(number), time(state.saved().takenAt()), null);
    }

    private static @Nullable String lost(TaskState state) {
        return state.saved().lostWork().isZero() ? null : shown(state.saved().lostWork());
    }

    private static @Nullable String duration(TaskState state) {
        var from = state.startedAt();
        var to = state.finishedAt();
        if (from == null || to == null || to.isBefore(from)) {
            return null;
        }
        return shown(Duration.between(from, to));
    }

    static String shown(Duration exact) {
        var duration = exact.truncatedTo(ChronoUnit.MILLIS);
        return Durations.format(duration.compareTo(EXACT) < 0 ? duration : duration.truncatedTo(ChronoUnit.SECONDS));
    }

    static @Nullable String time(@Nullable Instant instant) {
        return instant == null ? null : instant.truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
