package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.JobAttempt;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.TaskStateBuilder;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.mesh.task.TaskGoldenTest;
import io.claudeflow.swarm.operator.shared.adapter.kube.Controllers;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A task whose script has just succeeded in an image without the agent, beside a sidecar that still runs. */
final class EndedJob implements AutoCloseable {
    private static final Instant END = Instant.parse("2026-01-02T03:04:05Z");

    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    private final SwarmCluster cluster = swarm.clusters.list(swarm.namespace).getFirst();
    private final SwarmTask task = swarm.apply(SwarmTask.class, "echo", "{task: echo result, executorImage: busybox}");
    private final TaskSpec spec = TaskGoldenTest.accepted(task, cluster);
    private final StepKey step = new StepKey(task.ledgerUid(), "", 1);
    private final TaskJobs jobs = new TaskJobs(new TaskJobs.TaskJobsParts(swarm.id, Golden.IMAGES, swarm.ledger,
            _ -> new MemoryReply.Result(""), swarm.ledger.declarations, swarm.ledger.gate, swarm.ledger.podEnds,
            swarm.eventRecorder));
    private final Controllers controllers;

    EndedJob(String terminationMessage) {
        var job = TaskJob.desired(task, spec, step, cluster.getSpec(), swarm.id, Golden.IMAGES);
        var template = swarm.client.resource(job).create().getSpec().getTemplate();
        var pod = swarm.client.resource(new PodBuilder().withMetadata(template.getMetadata())
                .editMetadata()
                .withName("echo")
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withNewSpecLike(template.getSpec())
                .withNodeName("one")
                .withServiceAccountName(swarm.id.names().agentAccount())
                .endSpec()
                .build()).create();
        pod.setStatus(KubernetesClients.JSON.unmarshal("""
                phase: Running
                containerStatuses:
                - {name: a-proxy, state: {running: {}}}
                - {name: job, state: {terminated: {exitCode: 0, finishedAt: "%s", message: "%s"}}}
                """.formatted(END, terminationMessage), PodStatus.class));
        swarm.client.resource(pod).updateStatus();
        controllers = new Controllers(swarm.client, "test", swarm.namespace, swarm.threads, _ -> {}).add(new Caches());
        controllers.start();
    }

    /** @param logs the client that is asked for the log */
    Optional<String> reconcile(KubernetesClient logs, Duration afterTheEnd) {
        var state = TaskStateBuilder.task(task.ledgerUid(), TaskPhase.RUNNING)
                .jobs(new JobAttempt(step, true, Map.of()))
                .build();
        return jobs.reconcile(task, state, spec, cluster, END.plus(afterTheEnd), logs);
    }

    /** What the ledger was told. */
    List<JobResult> results() {
        return swarm.ledger.received(HivemindCommand.JobReport.class)
                .stream()
                .map(report -> new JobResult(report.message(), report.reason()))
                .toList();
    }

    List<String> eventReasons() {
        return swarm.client.v1()
                .events()
                .inNamespace(swarm.namespace)
                .list()
                .getItems()
                .stream()
                .map(Event::getReason)
                .toList();
    }

    @Override
    public void close() {
        controllers.stop();
        swarm.close();
    }

    /** Only fills the caches of Jobs and pods. */
    private final class Caches implements Reconciler<SwarmTask> {
        @Override
        public List<EventSource<?, SwarmTask>> prepareEventSources(EventSourceContext<SwarmTask> context) {
            return List.copyOf(jobs.sources(context));
        }

        @Override
        public UpdateControl<SwarmTask> reconcile(SwarmTask resource, Context<SwarmTask> context) {
            return UpdateControl.noUpdate();
        }
    }
}
