package io.claudeflow.swarm.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.Pem;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A cluster operator that is configured for cert-manager, first without cert-manager; then the test acts as cert-manager. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
class CertManagerIT {
    private static final String SWARM = "research-swarm";
    private static final String ISSUED = SWARM + "-issued-authority";

    @Test
    void aSwarmHasTheAuthorityThatCertManagerMakes(@TempDir Path folder) throws Exception {
        var kube = KubeFixture.get();
        var namespace = kube.namespace();
        try (var _ = kube.operatorOf(folder, namespace, OperatorVariables.CERTIFICATE_ISSUER,
                "ClusterIssuer/company")) {
            kube.example("hivemind-cluster.yaml", namespace);
            await().until(() -> ready(kube.admin, namespace).contains("cert-manager is not there"));

            kube.apply(Path.of("src/test/resources/certificates.cert-manager.io.yaml"), null);
            await()
                    .until(() -> ready(kube.admin, namespace).contains("waits for ClusterIssuer/company"));
            assertEquals("company", certificate(kube.admin, namespace).get("spec", "issuerRef", "name"));
            awaitPause(namespace);

            var made = CertificateSigner.authority("company made this", Instant.now(), Duration.ofDays(90));
            kube.admin.secrets().inNamespace(namespace).withName(ISSUED).edit(secret -> {
                secret.getData().put("tls.crt", base64(made.certificatePem()));
                secret.getData().put("tls.key", base64(made.privateKeyPem()));
                return secret;
            });
            await()
                    .until(() -> made.certificatePem()
                            .equals(file(kube.admin, namespace, SWARM + "-certificate", "ca.crt")));
            Pem.certificate(file(kube.admin, namespace, SWARM + "-certificate", "tls.crt"))
                    .verify(made.certificate().getPublicKey());
            await()
                    .until(() -> kube.admin.apps()
                            .statefulSets()
                            .inNamespace(namespace)
                            .withName(SWARM + "-hivemind")
                            .get() != null);
            var owners = kube.admin.secrets()
                    .inNamespace(namespace)
                    .withName(ISSUED)
                    .get()
                    .getMetadata()
                    .getOwnerReferences();
            assertEquals(SWARM, owners.getFirst().getName(), "the key goes with its swarm");
        }
    }

    /** Waits until the operator has not asked for the Certificate for three times its first pause. */
    private static void awaitPause(String namespace) {
        var asked = new AtomicLong();
        await().during(RetryDelay.MIN_DELAY.multipliedBy(3)).until(() -> {
            long now = Files.readAllLines(KubeFixture.AUDIT)
                    .stream()
                    .filter(request -> request.contains("/namespaces/" + namespace + "/certificates/"))
                    .count();
            return now > 0 && asked.getAndSet(now) == now;
        });
    }

    private static String ready(KubernetesClient admin, String namespace) {
        var cluster = admin.resources(SwarmCluster.class).inNamespace(namespace).withName(SWARM).get();
        return cluster.getStatus() == null
                ? ""
                : cluster.getStatus()
                        .conditions()
                        .stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .map(condition -> condition.getReason() + ": " + condition.getMessage())
                        .findFirst()
                        .orElse("");
    }

    private static GenericKubernetesResource certificate(KubernetesClient admin, String namespace) {
        return admin.genericKubernetesResources("cert-manager.io/v1", "Certificate")
                .inNamespace(namespace)
                .withName(ISSUED)
                .get();
    }

    /** Content of a file in a Secret; empty if it does not exist. */
    private static String file(KubernetesClient admin, String namespace, String secret, String name) {
        var found = admin.secrets().inNamespace(namespace).withName(secret).get();
        return found == null ? "" : new String(Base64.getDecoder().decode(found.getData().get(name)), UTF_8);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
