package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Renewal of certificates with a short lifetime, on a real kube-apiserver. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
class RenewalIT {
    private static final String SWARM = "research-swarm";

    @Test
    void anotherCertificateReachesPodsWithoutARestart(@TempDir Path folder) throws Exception {
        var kube = KubeFixture.get();
        var namespace = kube.namespace();
        try (var _ = kube.operatorOf(folder, namespace, OperatorVariables.CERTIFICATE_LIFE, "6s")) {
            var pod = new PodBuilder().withNewMetadata()
                    .withName("member")
                    .withNamespace(namespace)
                    .addToLabels(Labels.MESH, SWARM)
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("member")
                    .withImage("member")
                    .endContainer()
                    .endSpec()
                    .build();
            kube.admin.resource(pod).create();
            kube.example("hivemind-cluster.yaml", namespace);
            var hivemind = kube.admin.apps().statefulSets().inNamespace(namespace).withName(SWARM + "-hivemind");
            await().until(() -> hivemind.get() != null);
            var template = hivemind.get().getSpec().getTemplate();
            var first = told(kube, namespace);

            await().untilAsserted(() -> assertNotEquals(first, told(kube, namespace)));
            assertEquals(template, hivemind.get().getSpec().getTemplate());

            // Other tests count the writes of an operator for all namespaces, which would renew this swarm's certificate.
            var swarm = kube.admin.resources(SwarmCluster.class).inNamespace(namespace).withName(SWARM);
            swarm.delete();
            await().until(() -> swarm.get() == null);
        }
    }

    private static String told(KubeFixture kube, String namespace) {
        var pod = kube.admin.pods().inNamespace(namespace).withName("member").get();
        return Objects.requireNonNull(pod.getMetadata().getAnnotations().get(Labels.CERTIFICATE));
    }
}
