package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.DrainingPodReconciler;
import io.claudeflow.swarm.operator.cluster.SwarmClusterReconciler;
import io.claudeflow.swarm.operator.cluster.adapter.monitoring.MonitoringSync;
import io.claudeflow.swarm.operator.cluster.adapter.volumes.VolumeClaims;
import io.claudeflow.swarm.operator.cluster.unresolved.UnresolvedAgents;
import io.claudeflow.swarm.operator.cluster.unresolved.UnresolvedMemories;
import io.claudeflow.swarm.operator.cluster.unresolved.UnresolvedTasks;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApiServer;
import io.claudeflow.swarm.operator.shared.adapter.kube.Controllers;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import java.time.Clock;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** Controllers of the cluster operator: for SwarmClusters, for the pods of their model gateways, and for resources of the other kinds that no SwarmCluster has taken. */
final class ClusterOperator {
    private final EventRecorder eventRecorder;
    private final Controllers controllers;
    private final PrimaryResourceCache<SwarmAgent> agents = PrimaryResourceCache.ofManyNamespaces(SwarmAgent.class,
            agent -> agent.getStatus() == null ? "" : String.valueOf(agent.getStatus().clusterUid()));

    ClusterOperator(OperatorSettings settings, ApiServer api, ThreadFactory threads, Consumer<Throwable> lost) {
        var clock = Clock.systemUTC();
        var clusters = PrimaryResourceCache.ofManyNamespaces(SwarmCluster.class, _ -> "");
        this.eventRecorder = new EventRecorder(api.client(), Labels.CLUSTER_OPERATOR, settings.podName(), threads);
        this.controllers = new Controllers(api.client(), Labels.CLUSTER_OPERATOR, settings.namespace(), threads, lost)
                .add(new SwarmClusterReconciler(settings.images(), settings.meshOperators(), settings.issuance(),
                        settings.podNamespace(), new VolumeClaims(settings.monitoring().local()),
                        clusters, agents, new MonitoringSync(settings.monitoring(), clock), eventRecorder, clock))
                .add(new DrainingPodReconciler())
                .add(new UnresolvedAgents(clusters, agents, clock))
                .add(new UnresolvedTasks(clusters, clock))
                .add(new UnresolvedMemories(clusters, clock));
    }

    /** Blocks until all caches are synced. */
    void start() {
        controllers.start();
    }

    /** Blocks until the running reconciliations are done. */
    void stop() {
        controllers.stop();
        eventRecorder.close();
    }

    boolean healthy() {
        return controllers.healthy();
    }
}
