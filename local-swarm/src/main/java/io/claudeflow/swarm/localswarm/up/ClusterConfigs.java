package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.LocalCluster;
import io.claudeflow.swarm.local.LocalClusterConfig;
import io.claudeflow.swarm.local.kubelet.KubeletConfig.JavaCommand;
import io.claudeflow.swarm.localswarm.image.ImageTable;
import io.claudeflow.swarm.localswarm.image.agent.LocalAgent;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.MemorySecrets;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Builds the local cluster's configuration from the command line and this process's environment. */
final class ClusterConfigs {
    private static final String NAME = "swarm-local";

    private ClusterConfigs() {}

    /** @param beforePods reads what the previous run has left, while no pod can change it */
    static LocalClusterConfig of(Caller caller, UpRequest request, Consumer<KubeApi> beforePods) {
        var path = caller.variables().getOrDefault("PATH", "/usr/local/bin:/usr/bin:/bin");
        var folders = new ArrayList<Path>();
        var assets = caller.variable("KUBEBUILDER_ASSETS");
        if (assets != null) {
            folders.add(caller.resolve(Path.of(assets)));
        }
        folders.addAll(SearchPath.parse(path).folders());
        var programs = new SearchPath(folders);
        var arguments = ProcessHandle.current().info().arguments().map(List::of).orElse(List.of());
        var java = new JavaCommand(Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getProperty("java.class.path"), SearchPath.parse(path));
        var images = ImageTable.of(
                new LocalAgent(caller.directory().toString(), path, caller.home() + ":" + request.data().path()),
                programs, request.data().path().resolve("programs"), arguments, ModelAccess.of(caller));
        return new LocalClusterConfig(NAME, request.data().path(), request.apiServer(), programs,
                request.isolation(), request.lifetime() == Lifetime.FOR_READING ? ImageTable.stores(images) : images,
                java, access -> {
                    try (var api = KubeApi.open(new KubeTarget(request.data().kubeconfig(),
                            "the API server of this swarm does not answer"))) {
                        if (!request.resume()) {
                            new OpenWork(api).refuse(request.data());
                        }
                        beforePods.accept(api);
                        ReleaseChange.markClusters(api);
                        if (request.lifetime() != Lifetime.FOR_READING) {
                            StoredFallback.addTextRecognition(api);
                        }
                    }
                    upgrade(access, request);
                });
    }

    /** Prepares what an older release has stored, so that its pods can start with the programs of this release. */
    private static void upgrade(Config access, UpRequest request) {
        var data = request.data().path();
        try (var client = KubernetesClients.with(access).build()) {
            MemorySecrets.renew(client);
            // A swarm that only serves reading commands has no operator, which would create the workloads anew.
            if (request.lifetime() != Lifetime.FOR_READING) {
                new ReleaseChange(request.data(), request.apiServer()).dropStaleWorkloads(client);
            }
            client.persistentVolumeClaims()
                    .inAnyNamespace()
                    .withLabel(Labels.COMPONENT, Labels.MEMORY)
                    .withLabel(Labels.CLUSTER)
                    .list()
                    .getItems()
                    .stream()
                    .map(claim -> claim.getSpec().getVolumeName())
                    .filter(Objects::nonNull)
                    .forEach(name -> RewrittenRedisFiles.removePaths(LocalCluster.volumes(data).resolve(name)));
        }
    }
}
