package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.util.Objects;

/**
 * Removes the pods of model gateways at once when their namespace is deleted. They may take ten minutes to finish their calls. If Kubernetes
 * still finds such a pod ten seconds after the deletion, it waits for half of that time before it looks again, even if the pod ends a moment
 * later. Nobody is left to receive the answers of those calls.
 *
 * <p>It is no part of the SwarmCluster's reconciliation, because Kubernetes may delete that object before or after the pods.
 */
@ControllerConfiguration(informer = @Informer(labelSelector = Labels.MANAGED_BY + "=" + Labels.CLUSTER_OPERATOR + ","
        + Labels.COMPONENT + "=" + Labels.MODEL_GATEWAY))
public final class DrainingPodReconciler implements Reconciler<Pod> {
    /** No event says that the namespace of a pod which is already stopping has been deleted. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    @Override
    public UpdateControl<Pod> reconcile(Pod pod, Context<Pod> context) {
        if (context.isPrimaryResourceDeleted()
                || Objects.requireNonNullElse(pod.getMetadata().getDeletionGracePeriodSeconds(), 0L) == 0) {
            return UpdateControl.noUpdate();
        }
        if (!namespaceEnds(pod, context.getClient())) {
            return UpdateControl.<Pod>noUpdate().rescheduleAfter(POLL_INTERVAL);
        }
        context.getClient().resource(pod).withGracePeriod(0).delete();
        return UpdateControl.noUpdate();
    }

    /** The operator may not read namespaces. But one that is being deleted refuses every new object, also in a dry run. */
    private static boolean namespaceEnds(Pod pod, KubernetesClient client) {
        var probe = new ConfigMapBuilder().withNewMetadata()
                .withName(pod.getMetadata().getName())
                .withNamespace(pod.getMetadata().getNamespace())
                .endMetadata()
                .build();
        try {
            client.resource(probe).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            return ApplyResult.namespaceEnding(e);
        }
    }
}
