package io.claudeflow.swarm.localswarm.up;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.api.ApiServer;
import io.claudeflow.swarm.local.api.ApiServerConfig;
import io.claudeflow.swarm.local.api.Credentials;
import io.claudeflow.swarm.local.pki.CertificateAuthority;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseChangeTest {
    private static final List<String> KEPT = List.of("Deployment own", "Pod ledger", "Pod own", "ReplicaSet own",
            "StatefulSet ledger");
    private static final List<String> WITH_GATEWAY = Stream
            .concat(KEPT.stream(), Stream.of("Deployment gateway", "Pod gateway", "ReplicaSet gateway"))
            .sorted()
            .toList();

    @Test
    void theOperatorsDeploymentsAreDroppedOnceForEachChangeOfTheRelease(@TempDir Path folder) throws IOException {
        var data = new DataDirectory(folder, "");
        var change = new ReleaseChange(data, ApiServerKind.EMBEDDED);
        var mark = folder.resolve("release-embedded");
        var vertx = Vertx.vertx();
        var server = ApiServer
                .start(vertx,
                        ApiServerConfig.local(0, null,
                                Credentials.create(CertificateAuthority.create("test"), List.of())))
                .await();
        server.kubeconfig("test").write(data.kubeconfig());
        try (var client = KubernetesClients.with(Config.fromKubeconfig(data.kubeconfig().toFile())).build()) {
            client.resource(
                    "---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}")
                    .create();
            create(client, "gateway", Labels.CLUSTER_OPERATOR, "Deployment", "ReplicaSet");
            create(client, "ledger", Labels.CLUSTER_OPERATOR, "StatefulSet");
            create(client, "own", "helm", "Deployment", "ReplicaSet");

            change.dropStaleWorkloads(client);
            assertEquals(KEPT, objects(client), "the first releases have written no mark");
            assertEquals(Release.VERSION + "\n", Files.readString(mark));

            create(client, "gateway", Labels.CLUSTER_OPERATOR, "Deployment", "ReplicaSet");
            change.dropStaleWorkloads(client);
            assertEquals(WITH_GATEWAY, objects(client), "the release is the same");

            Files.writeString(mark, "0.0.1\n");
            change.dropStaleWorkloads(client);
            assertEquals(KEPT, objects(client), "the mark names another release");
        } finally {
            server.close().await();
            vertx.close().await();
        }
    }

    /** Creates a workload of each kind, and one pod that they select. */
    private static void create(KubernetesClient client, String name, String manager, String... kinds) {
        var metadata = "metadata: {name: %s, namespace: default, labels: {app: %1$s, %s: %s}}".formatted(name,
                Labels.MANAGED_BY, manager);
        var pod = metadata + ", spec: {containers: [{name: main, image: old}]}";
        for (var kind : kinds) {
            client.resource(
                    "---\n{apiVersion: apps/v1, kind: %s, %s, spec: {selector: {matchLabels: {app: %s}}, template: {%s}}}"
                            .formatted(kind, metadata, name, pod))
                    .create();
        }
        client.resource("---\n{apiVersion: v1, kind: Pod, " + pod + "}").create();
    }

    private static List<String> objects(KubernetesClient client) {
        return Stream
                .of(client.apps().deployments().inAnyNamespace().list(),
                        client.apps().replicaSets().inAnyNamespace().list(),
                        client.apps().statefulSets().inAnyNamespace().list(), client.pods().inAnyNamespace().list())
                .flatMap(list -> list.getItems().stream())
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .sorted()
                .toList();
    }
}
