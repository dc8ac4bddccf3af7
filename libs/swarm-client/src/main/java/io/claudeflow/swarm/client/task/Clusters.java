package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.environment.Labels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects a SwarmCluster of one namespace. A swarm of another release is refused, because the command and the swarm would misread each other. */
public record Clusters(KubeApi api, String namespace) {
    /** The named cluster, or the only one; otherwise throws an exception that says what to do. */
    public KubeObject choose(@Nullable String wanted) {
        return requireThisRelease(choose(list(), wanted));
    }

    /** The cluster that has taken a SwarmTask, or else the one that would. After a restore its {@code spec.clusterRef} may name another. */
    public KubeObject of(KubeObject task) {
        var clusters = list();
        var named = task.text("spec.clusterRef");
        return requireThisRelease(clusters.stream()
                .filter(cluster -> cluster.uid().equals(task.text("status.clusterUid")))
                .findFirst()
                .orElseGet(() -> choose(clusters, named.isEmpty() ? null : named)));
    }

    /** Whether the swarm runs this release. A new swarm has no status yet, and a local swarm may name its release in an annotation. */
    public static boolean runsThisRelease(KubeObject cluster) {
        return cluster.text("status.phase").isEmpty() || Release.isCurrent(cluster.text("status.release"))
                || Release.isCurrent(cluster.map("metadata.annotations").get(Labels.RELEASE));
    }

    static KubeObject requireThisRelease(KubeObject cluster) {
        if (runsThisRelease(cluster)) {
            return cluster;
        }
        var release = cluster.text("status.release");
        throw new SwarmException(ErrorCode.INVALID, "this command is of release " + Release.VERSION
                + ", and SwarmCluster "
                + cluster.name() + " runs " + (release.isEmpty() ? "an earlier release" : "release " + release)
                + "; use the command of the swarm's release, or upgrade the swarm. To upgrade a local swarm, run swarm down, and then swarm up");
    }

    /** The fallback cluster that gives way to this one, if there is one. */
    public Optional<KubeObject> replacedBy(KubeObject cluster) {
        return isFallback(cluster)
                ? Optional.empty()
                : list().stream()
                        .filter(other -> isFallback(other) && other.text("metadata.deletionTimestamp").isEmpty())
                        .findFirst();
    }

    /** Whether a job has created the SwarmCluster, because there was none. */
    public static boolean isFallback(KubeObject cluster) {
        return "true".equals(cluster.map("metadata.labels").get(Labels.FALLBACK));
    }

    private List<KubeObject> list() {
        return api.list(TaskPaths.clusters(namespace));
    }

    private KubeObject choose(List<KubeObject> clusters, @Nullable String wanted) {
        var names = clusters.stream().map(KubeObject::name).collect(Collectors.joining(", "));
        if (wanted != null) {
            return clusters.stream()
                    .filter(cluster -> cluster.name().equals(wanted))
                    .findFirst()
                    .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "namespace " + namespace
                            + " has no SwarmCluster '" + wanted + "'" + (names.isEmpty() ? "" : "; it has " + names)));
        }
        if (clusters.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "namespace " + namespace
                    + " has no SwarmCluster; apply one first: swarm apply -f examples/hivemind-cluster.yaml");
        }
        var preferred = clusters.stream().filter(cluster -> !isFallback(cluster)).toList();
        if (preferred.size() == 1) {
            return preferred.getFirst();
        }
        Usage.require(clusters.size() <= 1, "namespace " + namespace + " has several SwarmClusters (" + names
                + "); say which one with --cluster");
        return clusters.getFirst();
    }
}
