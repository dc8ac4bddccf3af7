package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.operator.mesh.job.JobImage;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.spec.LanguageModels;
import io.claudeflow.swarm.taskjson.TaskContext;
import io.claudeflow.swarm.taskjson.TaskPlan;
import io.claudeflow.swarm.taskjson.TaskPlanner;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** Passes a SwarmTask and the defaults of its SwarmCluster to {@link TaskPlanner}. */
final class TaskSpecMapper {

    private TaskSpecMapper() {}

    /** @param exists whether there is a SwarmAgent of that name */
    static TaskPlan plan(SwarmTask task, SwarmCluster cluster, Images images, Predicate<String> exists) {
        var plan = TaskPlanner.plan(task.getSpec(), context(task, cluster.getSpec(), images));
        if (!(plan instanceof TaskPlan.Planned(var spec))) {
            return plan;
        }
        var unknown = new LanguageModels(cluster.getSpec()).names().problem(spec.llm().models());
        if (unknown != null) {
            return new TaskPlan.Refused(TaskPlan.Reason.INVALID, "spec.languageModels: " + unknown);
        }
        var labels = Objects.requireNonNullElse(task.getMetadata().getLabels(), Map.<String, String>of());
        return new TaskPlan.Planned(withRerun(task, spec).with(
                spec.matching().preferring(labels.values()).withFullName(cluster.getMetadata().getName(), exists)));
    }

    /** The spec with which a task enters the ledger. It has the default models of this moment, which later changes of the task keep. */
    static TaskSpec withDefaultModels(TaskSpec planned, SwarmCluster cluster) {
        return new LanguageModels(cluster.getSpec()).names().complete(planned);
    }

    /** The spec of a task that is in the ledger, for its Jobs. */
    static TaskSpec accepted(SwarmTask task, SwarmCluster cluster, Images images) {
        return withRerun(task, TaskPlanner.resolve(task.getSpec(), context(task, cluster.getSpec(), images)));
    }

    private static TaskContext context(SwarmTask task, SwarmClusterSpec cluster, Images images) {
        return TaskContext.ofSwarm(JobImage.place(task.getSpec(), cluster.executor(), images),
                cluster.strategy() == null ? Strategy.PARALLEL : Strategy.valueOf(cluster.strategy().name()),
                cluster.usesLlm(), cluster.memoryOrDefault() != null);
    }

    private static TaskSpec withRerun(SwarmTask task, TaskSpec spec) {
        var rerun = task.getSpec().rerun();
        return TaskScripts.corrected(spec, task.getStatus() == null ? Map.of() : task.getStatus().corrections())
                .withParameters(rerun == null ? Map.of() : rerun.parameters());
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
        return budget == null
                ? TaskBudget.NONE
                : new TaskBudget(budget.tokens(), budget.turns(),
                        budget.cost() == null ? null : BigDecimal.valueOf(budget.cost()));
    }
}
