package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.task.Strategy;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.taskjson.TaskReader;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Fields of a SwarmTask that this release does not implement, or that contradict each other. Such a task does not run, and its status says
 * why.
 */
record UnsupportedFields(Predicate<SwarmTaskSpec> asked, String reason, String sentence, boolean planned) {
    private static final List<UnsupportedFields> ALL = List.of(
            unplanned(
                    task -> TaskSpecMapper.executors(task)
                            .anyMatch(executor -> ExecutorType.of(executor.word()).isEmpty()),
                    "spec.executor: http and plugin are not planned; use shell, and call the service or the program in the script."),

            unplanned(task -> task.subtasks().stream().anyMatch(subtask -> subtask.strategy() == Strategy.CONSENSUS),
                    "spec.subtasks[].strategy consensus is not planned; make that part a task of its own, with spec.strategy consensus."),
            missing(task -> task.environment()
                    .stream()
                    .map(EnvVar::getValueFrom)
                    .anyMatch(source -> source != null
                            && (source.getSecretKeyRef() == null) == (source.getConfigMapKeyRef() == null)),
                    "spec.environment[].valueFrom: has to have either secretKeyRef or configMapKeyRef."),
            new UnsupportedFields(
                    task -> task.execution() == SwarmTaskSpec.Execution.AGENT
                            && (task.executorImage() != null || !task.secrets().isEmpty()
                                    || !task.persistentVolumes().isEmpty()),
                    ConditionCatalog.INVALID, "spec.execution is agent, but spec.executorImage, spec.secrets and"
                            + " spec.persistentVolumes need a Job; leave spec.execution out, or say job.",
                    true));

    private static UnsupportedFields missing(Predicate<SwarmTaskSpec> asked, String sentence) {
        return new UnsupportedFields(asked, ConditionCatalog.NOT_AVAILABLE, sentence, true);
    }

    private static UnsupportedFields unplanned(Predicate<SwarmTaskSpec> asked, String sentence) {
        return new UnsupportedFields(asked, ConditionCatalog.NOT_AVAILABLE, sentence, false);
    }

    /** Condition Accepted of a task that needs a language model in a swarm without one. */
    static Optional<ConditionState> missingModel(SwarmTaskSpec task, SwarmClusterSpec cluster) {
        return Optional.of(ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.INVALID,
                "spec.executor is llm, but the SwarmCluster has no language model; connect one with swarm llm use PROVIDER/MODEL, or set its spec.agentTemplate.llm, where {} runs a local one."))
                .filter(_ -> TaskSpecMapper.usesLlm(task) && !cluster.usesLlm());
    }

    /** Why no later release will run the task either; empty: it may be worth waiting. */
    static Optional<String> hopeless(SwarmTaskSpec task) {
        return ALL.stream()
                .filter(refusal -> !refusal.planned && refusal.asked.test(task))
                .findFirst()
                .map(UnsupportedFields::sentence);
    }

    /** Condition Accepted for the first such field; empty: the task can run. */
    static Optional<ConditionState> of(SwarmTaskSpec task) {
        return ALL.stream()
                .filter(refusal -> refusal.asked.test(task))
                .findFirst()
                .map(refusal -> ConditionState.no(ConditionCatalog.ACCEPTED, refusal.reason, refusal.sentence))
                .or(() -> unreadable(task));
    }

    /** The CRD cannot express all limits, such as that of a duration. */
    private static Optional<ConditionState> unreadable(SwarmTaskSpec task) {
        try {
            var _ = TaskReader.ofSwarmTask(task, StepPlace.AGENT, null);
            return Optional.empty();
        } catch (UnreadableRequestException e) {
            return Optional.of(ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.INVALID,
                    "spec." + e.getMessage() + "."));
        }
    }
}
