package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.PersistentVolumeSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.operator.mesh.decision.ConsensusSettings;
import io.claudeflow.swarm.operator.mesh.job.JobImage;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.Labels;
import io.claudeflow.swarm.taskjson.TaskReader;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds to {@link TaskReader} what only a SwarmTask has: a Job, labels, references to Secrets, and the defaults of its SwarmCluster. */
final class TaskSpecMapper {
    /** Name of the volume that is checkpointed by default. */
    private static final String CHECKPOINT_VOLUME = "checkpoint";

    private TaskSpecMapper() {}

    /**
     * Maps a task that {@link UnsupportedFields} accepts.
     *
     * @param cluster its SwarmCluster
     * @param exists whether there is a SwarmAgent of that name
     */
    static TaskSpec of(SwarmTask task, SwarmCluster cluster, Images images, Predicate<String> exists) {
        var spec = task.getSpec();
        var place = JobImage.place(spec, cluster.getSpec().executor(), images);
        var read = TaskReader.ofSwarmTask(spec, place, checkpointVolume(spec));
        var labels = Objects.requireNonNullElse(task.getMetadata().getLabels(), Map.<String, String>of());
        return read.toBuilder()
                .matching(read.matching()
                        .preferring(labels.values())
                        .withFullName(cluster.getMetadata().getName(), exists))
                .strategy(strategy(spec, cluster.getSpec(), place))
                .consensus(ConsensusSettings.implemented(read.consensus()))
                .referencedVariables(spec.environment()
                        .stream()
                        .filter(variable -> variable.getValueFrom() != null)
                        .map(EnvVar::getName)
                        .toList())
                .build()
                .withParameters(spec.rerun() == null ? Map.of() : spec.rerun().parameters());
    }

    /**
     * The task's strategy, else the cluster's. Consensus from the cluster does not apply to tasks with subtasks, files or Jobs, because several
     * agents would repeat their effects.
     */
    private static Strategy strategy(SwarmTaskSpec task, SwarmClusterSpec cluster, StepPlace place) {
        var said = task.strategy() == null ? cluster.strategy() : task.strategy();
        if (said == null) {
            return Strategy.PARALLEL;
        }
        return switch (said) {
            case PARALLEL -> Strategy.PARALLEL;
            case ADAPTIVE -> Strategy.ADAPTIVE;
            case SEQUENTIAL -> Strategy.SEQUENTIAL;
            case CONSENSUS ->
                task.subtasks().isEmpty() && !place.job()
                        && (task.artifacts().isEmpty() && task.inputs().isEmpty() || task.strategy() != null)
                                ? Strategy.CONSENSUS
                                : Strategy.PARALLEL;
        };
    }

    static boolean usesLlm(SwarmTaskSpec spec) {
        return executors(spec).anyMatch(SwarmTaskSpec.Executor.LLM::equals);
    }

    /** Those that the task and its subtasks name. */
    static Stream<SwarmTaskSpec.Executor> executors(SwarmTaskSpec spec) {
        return Stream.concat(Stream.ofNullable(spec.executor()),
                spec.subtasks().stream().flatMap(subtask -> Stream.ofNullable(subtask.executor())));
    }

    private static @Nullable String checkpointVolume(SwarmTaskSpec spec) {
        return spec.persistentVolumes()
                .stream()
                .filter(volume -> volume.name().equals(CHECKPOINT_VOLUME))
                .findFirst()
                .map(PersistentVolumeSpec::mountPath)
                .orElse(null);
    }

    static boolean cancelled(SwarmTaskSpec spec) {
        return Boolean.TRUE.equals(spec.cancel());
    }

    static boolean suspended(SwarmTaskSpec spec) {
        return Boolean.TRUE.equals(spec.suspend());
    }

    /** The label says who submitted it. The prefix keeps these submitters apart from other clients of the hive-mind. */
    static String submitter(ObjectMeta meta) {
        var named = meta.getLabels() == null ? null : meta.getLabels().get(Labels.SUBMITTER);
        return named == null || named.isEmpty() ? "" : HivemindCommand.SubmitTask.LABELLED + named;
    }

    static TaskBudget budget(SwarmTaskSpec spec) {
        var budget = spec.budget();
        return budget == null ? TaskBudget.NONE : new TaskBudget(budget.tokens(), budget.turns());
    }
}
