package io.claudeflow.swarm.local.kubelet;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.names.HostsFileResolverProvider;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Data directories that were copied or moved. */
@ResourceLock(HostsFileResolverProvider.PROPERTY)
class CopiedDataIT {
    private static final String NOTE = "/var/data/note";

    @TempDir
    Path folder;

    @Test
    void aCopyHasVolumesOfItsOwnAndAMovedOneStarts() throws IOException {
        Pod pod;
        try (var cluster = cluster("original")) {
            pod = writer(cluster);
            cluster.ready(pod);
            cluster.ask(pod, "/write", NOTE + ":first");
        }
        copy(folder.resolve("original"), folder.resolve("copy"));
        try (var cluster = cluster("copy")) {
            again(cluster, pod);
            assertEquals("first", cluster.ask(pod, "/file", NOTE));
            cluster.ask(pod, "/write", NOTE + ":second");
        }
        Files.move(folder.resolve("original"), folder.resolve("moved"));
        try (var cluster = cluster("moved")) {
            again(cluster, pod);
            assertEquals("first", cluster.ask(pod, "/file", NOTE));
        }
    }

    private TestCluster cluster(String name) {
        return new TestCluster(folder.resolve(name), ApiServerKind.EMBEDDED, Isolation.THREAD);
    }

    private static Pod writer(TestCluster cluster) {
        var namespace = cluster.namespace();
        cluster.client.resource(new PersistentVolumeClaimBuilder().withNewMetadata()
                .withName("data")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build()).create();
        return cluster.create(TestCluster.pod(namespace, "writer")
                .editSpec()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("data", false)
                .endVolume()
                .editFirstContainer()
                .addNewVolumeMount()
                .withName("data")
                .withMountPath("/var/data")
                .endVolumeMount()
                .endContainer()
                .endSpec());
    }

    private static void again(TestCluster cluster, Pod pod) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> cluster.get(pod).getStatus().getContainerStatuses().getFirst().getRestartCount() > 0);
        cluster.ready(pod);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()), LinkOption.NOFOLLOW_LINKS);
            }
        }
    }
}
