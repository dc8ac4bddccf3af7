package io.claudeflow.swarm.operator.mesh.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The format of SwarmTasks in a backup: a page is a JSON array of the objects as the API server has them. They do not pass through our own
 * types, which drop empty lists and maps: the spec of a task that has run may not change, so its manifest could not be applied again.
 */
final class SavedTasks {
    private static final ResourceDefinitionContext KIND = ResourceDefinitionContext.fromResourceType(SwarmTask.class);

    private SavedTasks() {}

    static NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>> api(
            KubernetesClient client, String namespace) {
        return client.genericKubernetesResources(KIND).inNamespace(namespace);
    }

    static byte[] write(List<GenericKubernetesResource> tasks) {
        tasks.forEach(task -> task.getMetadata().setManagedFields(List.of()));
        return KubernetesClients.JSON.asJson(tasks).getBytes(StandardCharsets.UTF_8);
    }

    static List<GenericKubernetesResource> read(byte[] page) {
        return List.of(
                KubernetesClients.JSON.unmarshal(new ByteArrayInputStream(page), GenericKubernetesResource[].class));
    }

    /** The present templates that have the name of an owner of the task. */
    static Stream<SwarmTask> templates(HasMetadata task, PrimaryResourceCache<SwarmTask> cache, SwarmId swarm) {
        return task.getMetadata()
                .getOwnerReferences()
                .stream()
                .filter(owner -> owner.getKind().equals(task.getKind()))
                .flatMap(owner -> cache.get(swarm.namespace(), owner.getName()).stream())
                .filter(owner -> owner.getSpec().schedule() != null || owner.getSpec().repositories() != null);
    }

    static SwarmTask typed(GenericKubernetesResource task) {
        return KubernetesClients.JSON.convertValue(task, SwarmTask.class);
    }
}
