package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.identity.AgentPodParts;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.operator.shared.spec.SharedVolumes;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Job of one attempt. With the agent's image it runs an agent for this one step. A foreign image runs the script by a
 * {@link ForeignCommand}, gets no token for the swarm, and returns its result in the termination message or in its log.
 */
final class TaskJob {
    private static final long GRACE_SECONDS = 30;

    private TaskJob() {}

    static Job desired(SwarmTask task, TaskSpec spec, StepKey step, SwarmClusterSpec cluster, SwarmId swarm,
            Images images) {
        var labels = Labels.of(swarm.cluster(), Labels.JOB, Labels.MESH_OPERATOR);
        labels.put(Labels.TASK, task.ledgerUid());
        var volumes = SharedVolumes.of(swarm.names(), cluster);
        labels.putAll(volumes.labels());
        var job = new JobBuilder().withNewMetadata()
                .withName(JobNames.job(task.getMetadata().getName(), step))
                .withNamespace(swarm.namespace())
                .withLabels(labels)
                .withAnnotations(about(task, step))
                .withOwnerReferences(Owner.controlledBy(task))
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(about(task, step))
                .endMetadata()
                .withSpec(volumes.mountedIn(pod(task, spec, step, cluster, swarm, images)))
                .endTemplate()
                .endSpec()
                .build();
        var template = job.getSpec().getTemplate();
        var label = spec.workflow().label(step.path());
        if (spec.place() == StepPlace.FOREIGN_JOB && !label.isEmpty()) {
            template.getMetadata().getAnnotations().put(Labels.STEP_LABEL, label);
        }

        if (cluster.jobsUseKubernetes() && !spec.sandboxed(step.path())) {
            template.setSpec(AgentPodParts.withKubernetesToken(template.getSpec()));
            template.getSpec().setServiceAccountName(swarm.names().jobAccount());
        }
        new PodSettings(swarm.names(), cluster, Labels.JOB).applyTo(template.getMetadata(), template.getSpec(),
                resources(task, cluster));
        return job;
    }

    private static @Nullable ResourcesSpec resources(SwarmTask task, SwarmClusterSpec cluster) {
        var executor = cluster.executor();
        return task.getSpec().resources() != null || executor == null
                ? task.getSpec().resources()
                : executor.resources();
    }

    private static Map<String, String> about(SwarmTask task, StepKey step) {
        var about = new LinkedHashMap<String, String>();
        about.put(Labels.TASK_NAME, task.getMetadata().getName());
        about.put(Labels.STEP_PATH, step.path());
        about.put(Labels.RELEASE, Release.VERSION);
        about.put(Labels.ATTEMPT, String.valueOf(step.attempt()));
        return about;
    }

    private static PodSpec pod(SwarmTask task, TaskSpec spec, StepKey step, SwarmClusterSpec cluster, SwarmId swarm,
            Images images) {
        var executor = cluster.executor();
        var image = JobImage.of(task.getSpec(), executor, images);
        var mounts = Mounts.of(task, swarm.cluster(), executor);

        var container = new ContainerBuilder().withName(Labels.JOB)
                .withImage(image.name())
                .withImagePullPolicy(images.pullPolicy())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(mounts.mounts())
                .withResources(AgentPodParts.requirements(resources(task, cluster)))
                .withSecurityContext(image.foreign() ? PodParts.foreignSecurity() : PodParts.containerSecurity())
                .build();
        var pod = new PodSpecBuilder().withEnableServiceLinks(false)
                .withAutomountServiceAccountToken(false)
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withSecurityContext(PodParts.podSecurity())
                .withNodeSelector(task.getSpec().nodeSelector().isEmpty() ? null : task.getSpec().nodeSelector())
                .withTolerations(task.getSpec().tolerations())
                .withVolumes(mounts.volumes());
        if (image.foreign()) {
            var limit = spec.timeouts().run();
            return pod.withActiveDeadlineSeconds(limit == null ? null : Math.max(1, limit.toSeconds() + 1))
                    .withContainers(foreign(container, task, spec, step.path()))
                    .build();
        }
        var variables = AgentPodParts.shared(swarm.names(), cluster, swarm.secured());
        variables.addAll(new LanguageModels(cluster).environment(SwarmAgentSpec.builder(Labels.JOB).build()));
        var own = pod.withServiceAccountName(swarm.names().jobAccount())
                .addAllToVolumes(AgentPodParts.volumes(swarm.clusterUid(), null))
                .withContainers(ours(container, swarm, mounts.paths(), variables))
                .build();
        if (task.getSpec().executorRuntime() == SwarmTaskSpec.ExecutorRuntime.INJECT
                && !image.name().equals(images.agent())) {
            own = AgentPodParts.injecting(own, images);
        }
        return MetricsPort.of(cluster).on(swarm.secured() ? AgentPodParts.trusting(own, swarm.names()) : own);
    }

    private static Container ours(Container container, SwarmId swarm, List<String> paths, List<EnvVar> shared) {
        var env = AgentPodParts.environment(swarm.names(), swarm.clusterUid(), Labels.JOB,
                AgentPodParts.JOB_WORKSPACE);
        env.add(PodParts.env(AgentVariables.ONCE, "true"));
        if (!paths.isEmpty()) {
            env.add(PodParts.env(AgentVariables.VOLUMES, String.join(":", paths)));
        }
        env.addAll(shared);
        return new ContainerBuilder(container).withEnv(env)
                .addAllToVolumeMounts(AgentPodParts.mounts(AgentPodParts.JOB_WORKSPACE))
                .addToPorts(PodParts.port("metrics", MeshPorts.MONITORING))
                .build();
    }

    private static Container foreign(Container container, SwarmTask task, TaskSpec spec, String path) {
        var item = spec.workflow().item(path);
        var env = new ArrayList<EnvVar>();
        spec.environment().forEach((name, value) -> env.add(PodParts.env(name, value)));
        spec.parameters()
                .forEach((name, value) -> env.add(PodParts.env(AgentVariables.parameter(name), value)));
        env.add(PodParts.env(AgentVariables.PROGRESS, "0"));
        if (item != null) {
            env.add(PodParts.env(AgentVariables.ITEM, item));
        }
        env.forEach(variable -> variable.setValue(ForeignCommand.literal(variable.getValue())));
        task.getSpec().environment().stream().filter(variable -> variable.getValueFrom() != null).forEach(env::add);
        return new ContainerBuilder(container).withCommand(ForeignCommand.of(spec.script(), !spec.workflow().none()))
                .withEnv(env)
                .build();
    }
}
