package io.claudeflow.swarm.operator.mesh.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.operator.mesh.autoscaling.HpaView;
import io.claudeflow.swarm.operator.mesh.autoscaling.ScalingState;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.Scale;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes what autoscaling changes in Kubernetes. Each write of the SwarmCluster is tied to the version that was read. Blocks; one thread. */
public final class ScaleWriter {
    private static final String FIELD_MANAGER = "swarm-autoscaler";

    private final KubernetesClient client;
    private final SwarmId swarm;
    private final EventRecorder events;
    private final MetricsApi metrics;
    private @Nullable ScalingPolicy shown;
    /** True at first, so that a view from before this process is removed. */
    private boolean wasMeasured = true;

    public ScaleWriter(KubernetesClient client, SwarmId swarm, EventRecorder events) {
        this.client = client;
        this.swarm = swarm;
        this.events = events;
        metrics = new MetricsApi(client, swarm);
    }

    /** The view first, whose bounds have to allow the size; then the status, which announces it. */
    public void write(ScalingState state, ScalingPolicy policy, ScalingDecision decision,
            AutoscalingStatus.ScaleStatus scale) {
        var status = state.status(decision, scale);
        boolean measured = metrics.served();
        if (!state.worthWriting(status) && policy.equals(shown) && measured == wasMeasured) {
            return;
        }
        if (!policy.equals(shown)) {
            policy.metrics()
                    .stream()
                    .filter(metric -> metric.warning() != null)
                    .forEach(metric -> events.warning(state.cluster(), "AmbiguousTarget",
                            "Metric " + metric.name() + ": " + metric.warning() + "."));
        }
        // Without a metrics server, Kubernetes' controller would warn of the view, and alerts would take it for stuck.
        var view = measured
                ? show(state.cluster(),
                        HpaView.of(state.cluster(), swarm.names().autoscaler(), policy, decision, status))
                : Optional.<HasMetadata>empty();
        if (!measured && wasMeasured) {
            hide();
        }
        wasMeasured = measured;
        shown = policy;
        var cluster = write(state.cluster(), status);
        if (scale.replicas() != state.size() && Scale.write(client, cluster, scale.replicas(), FIELD_MANAGER)) {
            var message = "From " + state.size() + " to " + scale.replicas() + " agents: " + decision.message() + ".";
            events.normal(cluster, "Autoscaled", message);
            view.ifPresent(hpa -> events.normal(hpa, "Autoscaled", message));
        }
    }

    /** Names the drained agents, which the cluster operator then deletes. */
    public void retire(ScalingState state, AutoscalingStatus.ScaleStatus scale) {
        write(state.cluster(), state.draining(scale));
    }

    public void undecided(ScalingState state, String problem) {
        var status = state.undecided(problem);
        if (state.worthWriting(status)) {
            hide();
            write(state.cluster(), status);
        }
    }

    /** Removes what is left after autoscaling was turned off. */
    public void clear(SwarmCluster cluster) {
        if (shown != null || cluster.autoscaling().isPresent()) {
            hide();
            write(cluster, null);
        }
    }

    /** A quota or an admission policy that refuses the view does not stop the scaling. */
    private Optional<HasMetadata> show(SwarmCluster cluster, HorizontalPodAutoscaler view) {
        try {
            var written = client.resource(view).patch(ServerSideApply.as(FIELD_MANAGER));
            if (written.getStatus() == null || written.getStatus().getConditions().isEmpty()) {
                // No controller counts the agents for it, as in a local swarm.
                client.resource(view).subresource("status").patch(ServerSideApply.as(FIELD_MANAGER));
            }
            return Optional.of(written);
        } catch (KubernetesClientException e) {
            events.warning(cluster, "HpaNotWritten", ApplyResult.words(e));
            hide();
            return Optional.empty();
        }
    }

    /** Kubernetes' controller would enforce the bounds of a view that nobody keeps up to date. */
    private void hide() {
        client.autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .inNamespace(swarm.namespace())
                .withName(swarm.names().autoscaler())
                .delete();
        shown = null;
    }

    private SwarmCluster write(SwarmCluster cluster, @Nullable AutoscalingStatus status) {
        var patch = new SwarmCluster();
        patch.setMetadata(new ObjectMetaBuilder().withName(swarm.cluster())
                .withNamespace(swarm.namespace())
                .withResourceVersion(cluster.getMetadata().getResourceVersion())
                .build());
        patch.setStatus(SwarmClusterStatus.ofAutoscaling(status));
        return client.resource(patch).subresource("status").patch(ServerSideApply.as(FIELD_MANAGER));
    }
}
