package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Informer for the Pods of the swarm's agents. Reports each deleted Pod by UID, whether or not its SwarmAgent still exists. A terminating
 * Pod is not reported yet, because its agent may still hand back its work.
 */
final class AgentPodInformer extends InformerEventSource<Pod, SwarmAgent> implements AgentPods {
    private final Consumer<String> gone;

    /**
     * Creates the event source.
     *
     * @param gone called with the UID of each deleted Pod; must not block
     */
    AgentPodInformer(String cluster, EventSourceContext<SwarmAgent> context, Consumer<String> gone) {
        super(InformerEventSourceConfiguration.from(Pod.class, SwarmAgent.class)
                .withName("pods")
                .withLabelSelector(Labels.COMPONENT + "=" + Labels.AGENT + "," + Labels.CLUSTER + "=" + cluster)
                .withInformerListLimit(KubernetesClients.PAGE)
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper(pod -> Set.of(ResourceID.fromResource(pod)))
                .build(), context);
        this.gone = gone;
    }

    @Override
    public void onDelete(Pod pod, boolean finalStateUnknown) {
        super.onDelete(pod, finalStateUnknown);
        gone.accept(pod.getMetadata().getUid());
    }

    @Override
    public @Nullable Pod of(HasMetadata agent) {
        return get(ResourceID.fromResource(agent)).orElse(null);
    }

    @Override
    public void made(Pod pod) {
        handleRecentResourceCreate(ResourceID.fromResource(pod), pod);
    }
}
