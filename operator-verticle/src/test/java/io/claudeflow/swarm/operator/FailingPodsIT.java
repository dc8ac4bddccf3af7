package io.claudeflow.swarm.operator;

import static io.claudeflow.swarm.operator.Said.message;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How the operators report and handle failing pods; the test acts as the kubelet. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
@ExtendWith(VertxExtension.class)
class FailingPodsIT {
    private static final String SWARM = SwarmFixture.NAME;
    private static final String NO_IMAGE = "ErrImagePull";

    @TempDir
    private static Path folder;
    private static KubeFixture kube;
    private static KubernetesClient admin;
    private static OperatorVerticle clusterOperator;
    private SwarmFixture swarm;

    @BeforeAll
    static void startClusterOperator(Vertx vertx) throws Exception {
        kube = KubeFixture.get();
        admin = kube.admin;
        clusterOperator = kube.start(folder, vertx, "swarm-operator-4", "swarm-system", "swarm-operator",
                KubeFixture.CLUSTER_OPERATOR);
    }

    @AfterAll
    static void stopClusterOperator() throws Exception {
        KubeFixture.stop(clusterOperator);
    }

    @BeforeEach
    void startSwarm() throws Exception {
        swarm = new SwarmFixture(kube, folder);
        swarm.ready();
    }

    @AfterEach
    void stopSwarm() throws Exception {
        swarm.close();
    }

    @Test
    void aSwarmIsReadyOnlyWithItsMemoryAndNamesThePodThatFails() {
        assertEquals("False/AsExpected", said("Degraded"));
        var pod = memoryPod("memory-1");
        waits(pod, NO_IMAGE, "redis:0: not found");
        await().until(() -> said("Degraded").equals("True/PodFailed"));
        assertEquals("True/AllReady", said("Ready"), "its other copies do");

        kube.runs(swarm.namespace, SWARM + "-memory-gateway", 0);
        await().until(() -> said("Ready").equals("False/MemoryUnavailable"));
        assertEquals("True/MemoryUnavailable", said("Degraded"));
        var cause = "Pod " + SWARM + "-memory-1 (component=memory): ImagePullBackOff of nothing:0: redis:0: not found";
        await().until(() -> message(swarm.cluster().getStatus().conditions(), "Ready").contains(cause));
        admin.resource(pod).withGracePeriod(0).delete();
        kube.runs(swarm.namespace, SWARM + "-memory-gateway", 1);
        await().until(() -> said("Ready").equals("True/AllReady") && said("Degraded").equals("False/AsExpected"));
    }

    /** The kubelet reports this only in Events. */
    @Test
    void aVolumeThatIsNotAttachedIsNamedWithinHalfAMinute() {
        var pod = memoryPod("memory-1");
        waits(pod, "ContainerCreating", "");
        warns(pod, "FailedAttachVolume", "Multi-Attach error");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> message(swarm.cluster().getStatus().conditions(), "Degraded")
                        .contains("FailedAttachVolume: Multi-Attach error"));
    }

    @Test
    void aPodThatIsNotMadeIsNamedWithinHalfAMinute() {
        var set = admin.apps().statefulSets().inNamespace(swarm.namespace).withName(SWARM + "-hivemind").get();
        warns(set, "FailedCreate", "exceeded quota: team");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> message(swarm.cluster().getStatus().conditions(), "Degraded")
                        .contains("(component=hivemind): FailedCreate: exceeded quota: team"));
    }

    @Test
    void anAgentAndItsSwarmNameThePodThatFails() {
        var name = SWARM + "-coder-0";
        swarm.hivemind.disconnect(swarm.agent(name).getMetadata().getUid());
        waits(admin.pods().inNamespace(swarm.namespace).withName(name).get(), NO_IMAGE, "not found");
        var cause = "Pod " + name + " (component=agent): ImagePullBackOff of nothing:0: not found";
        await().until(() -> message(swarm.agent(name).getStatus().conditions(), "Ready").startsWith(cause));
        await().until(() -> message(swarm.cluster().getStatus().conditions(), "AgentsReady").contains(cause));
    }

    @Test
    void aTaskNamesThePodOfItsJobThatFails() {
        admin.resource("""
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: image}
                spec: {task: echo hi, executorImage: "nothing:0"}
                """).inNamespace(swarm.namespace).serverSideApply();
        var jobs = admin.batch().v1().jobs().inNamespace(swarm.namespace);
        await().until(() -> !jobs.list().getItems().isEmpty());
        var template = jobs.list().getItems().getFirst().getSpec().getTemplate();
        waits(admin.resource(new PodBuilder().withMetadata(template.getMetadata())
                .editMetadata()
                .withName("image-pod")
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withSpec(template.getSpec())
                .build()).create(), NO_IMAGE, "not found");
        await().until(() -> {
            var status = admin.resources(SwarmTask.class)
                    .inNamespace(swarm.namespace)
                    .withName("image")
                    .get()
                    .getStatus();
            return status != null && String.valueOf(status.message())
                    .startsWith("Pod image-pod (component=job): ImagePullBackOff of nothing:0: not found");
        });
    }

    /** Like a quota that is used up and later has room again. */
    @Test
    void anAgentThatWasRefusedIsMadeOnceThereIsRoom() {
        var name = SWARM + "-coder-0";
        allowPods("0");
        admin.pods().inNamespace(swarm.namespace).withName(name).withGracePeriod(0).delete();
        await().until(() -> ready(name).equals("False/Refused"));
        allowPods("100");
        await().until(() -> !swarm.podUid(name).isEmpty() && !ready(name).equals("False/Refused"));
    }

    private String ready(String agent) {
        return Said.said(swarm.agent(agent).getStatus().conditions(), "Ready");
    }

    private String said(String type) {
        return Said.said(swarm.cluster().getStatus().conditions(), type);
    }

    private Pod memoryPod(String name) {
        return admin.resource(new PodBuilder(pod(SWARM + "-" + name)).editMetadata()
                .withLabels(Labels.of(SWARM, Labels.MEMORY, Labels.CLUSTER_OPERATOR))
                .endMetadata()
                .editSpec()
                .withNodeName("node-1")
                .endSpec()
                .build()).create();
    }

    private Pod pod(String name) {
        return new PodBuilder().withNewMetadata()
                .withName(name)
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withNewSpec()
                .withContainers(new ContainerBuilder().withName("main").withImage("nothing:0").build())
                .endSpec()
                .build();
    }

    private void warns(HasMetadata about, String reason, String message) {
        admin.resource(new EventBuilder().withNewMetadata()
                .withName("warning")
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withNewInvolvedObject()
                .withKind(about.getKind())
                .withNamespace(swarm.namespace)
                .withName(about.getMetadata().getName())
                .withUid(about.getMetadata().getUid())
                .endInvolvedObject()
                .withType("Warning")
                .withReason(reason)
                .withMessage(message)
                .withLastTimestamp(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                .build()).create();
    }

    /** Lets the first container of a pod wait for that reason. */
    private static void waits(Pod pod, String reason, String message) {
        admin.resource(pod)
                .editStatus(there -> there.edit()
                        .withNewStatus()
                        .withPhase("Pending")
                        .addNewContainerStatus()
                        .withName(pod.getSpec().getContainers().getFirst().getName())
                        .withImage("nothing:0")
                        .withImageID("")
                        .withReady(false)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewWaiting(message, reason)
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build());
    }

    /** Sets a quota with the status that its controller would write; returns once the API server enforces it. */
    private void allowPods(String most) {
        var hard = Map.of("pods", new Quantity(most));
        var quota = new ResourceQuotaBuilder().withNewMetadata()
                .withName("pods")
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withNewSpec()
                .withHard(hard)
                .endSpec()
                .build();
        admin.resource(quota).serverSideApply();
        admin.resource(quota)
                .editStatus(there -> there.edit()
                        .withNewStatus()
                        .withHard(hard)
                        .withUsed(Map.of("pods", new Quantity("0")))
                        .endStatus()
                        .build());
        await().until(() -> {
            try {
                admin.resource(pod("probe")).dryRun().create();
                return !most.equals("0");
            } catch (KubernetesClientException e) {
                return most.equals("0");
            }
        });
    }
}
