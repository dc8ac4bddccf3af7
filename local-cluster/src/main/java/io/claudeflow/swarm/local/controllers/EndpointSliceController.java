package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maintains one EndpointSlice per Service with a selector. A real API server rejects loopback addresses in slices of address type IPv4
 * ("may not be in the loopback range"), and local pods have only those; so the slices are of type FQDN and name each pod by {@code <address
 * with dashes>.<namespace>.pod.cluster.local}, which the kubelet's hosts file resolves. The slices show users and controllers which pods
 * are ready; name resolution does not use them.
 */
final class EndpointSliceController {
    private final KubernetesClient client;
    private final Informers informers;
    private final WorkQueue<NamespacedName> queue;

    EndpointSliceController(KubernetesClient client, Informers informers, WorkQueues queues) {
        this.client = client;
        this.informers = informers;
        this.queue = queues.create("endpoint-slices", 4, this::reconcile);
        var services = informers.of(Service.class);
        informers.onChange(Service.class, service -> queue.add(NamespacedName.of(service)));
        informers.onChange(EndpointSlice.class, slice -> Owners.controller(slice, "Service").ifPresent(queue::add));
        informers.onChange(Pod.class, pod -> services.getStore()
                .list()
                .stream()
                .filter(service -> selects(service, pod))
                .forEach(service -> queue.add(NamespacedName.of(service))));
    }

    private static boolean selects(Service service, Pod pod) {
        var selector = service.getSpec().getSelector();
        return selector != null && !selector.isEmpty()
                && service.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())
                && PodTemplates.orEmpty(pod.getMetadata().getLabels()).entrySet().containsAll(selector.entrySet());
    }

    private void reconcile(NamespacedName key) {
        var service = informers.of(Service.class).getStore().getByKey(key.toString());
        if (service == null || service.getMetadata().getDeletionTimestamp() != null
                || PodTemplates.orEmpty(service.getSpec().getSelector()).isEmpty()) {
            return;
        }
        var pods = informers.of(Pod.class)
                .getStore()
                .list()
                .stream()
                .filter(pod -> selects(service, pod) && !PodTemplates.ended(pod) && pod.getStatus().getPodIP() != null)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
        var wanted = slice(service, pods);
        var present = informers.of(EndpointSlice.class).getStore().getByKey(key.toString());
        try {
            if (present == null) {
                client.discovery().v1().endpointSlices().resource(wanted).create();
            } else if (!Objects.equals(present.getEndpoints(), wanted.getEndpoints())
                    || !Objects.equals(present.getPorts(), wanted.getPorts())) {
                // If the cache is behind, the conflict has this repeated.
                client.resource(
                        present.edit().withEndpoints(wanted.getEndpoints()).withPorts(wanted.getPorts()).build())
                        .update();
            }
        } catch (KubernetesClientException e) {
            // 403: the namespace is being deleted.
            if (e.getCode() != 403) {
                throw e;
            }
        }
    }

    private static EndpointSlice slice(Service service, List<Pod> pods) {
        return new EndpointSliceBuilder().withNewMetadata()
                .withName(service.getMetadata().getName())
                .withNamespace(service.getMetadata().getNamespace())
                .withLabels(Map.of("kubernetes.io/service-name", service.getMetadata().getName(),
                        "endpointslice.kubernetes.io/managed-by", "endpointslice-controller.swarm.claudeflow.io"))
                .withOwnerReferences(PodTemplates.controllerReference(service))
                .endMetadata()
                .withAddressType("FQDN")
                .withEndpoints(pods.stream().map(pod -> endpoint(service, pod)).toList())
                .withPorts(service.getSpec()
                        .getPorts()
                        .stream()
                        .map(port -> port(port, pods))
                        .filter(Objects::nonNull)
                        .toList())
                .build();
    }

    private static Endpoint endpoint(Service service, Pod pod) {
        boolean terminating = pod.getMetadata().getDeletionTimestamp() != null;
        boolean serving = PodTemplates.ready(pod);
        boolean ready = Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()) || serving && !terminating;
        return new EndpointBuilder()
                .withAddresses(pod.getStatus().getPodIP().replace('.', '-') + "." + pod.getMetadata().getNamespace()
                        + ".pod.cluster.local")
                .withNewConditions(ready, serving, terminating)
                .withNodeName(pod.getSpec().getNodeName())
                .withNewTargetRef()
                .withKind("Pod")
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .endTargetRef()
                .build();
    }

    private static @Nullable EndpointPort port(ServicePort port, List<Pod> pods) {
        var target = port.getTargetPort();
        Integer number = target == null ? port.getPort() : target.getIntVal();
        if (number == null && target != null) {
            number = pods.stream()
                    .flatMap(pod -> pod.getSpec().getContainers().stream())
                    .map(Container::getPorts)
                    .flatMap(List::stream)
                    .filter(candidate -> target.getStrVal().equals(candidate.getName()))
                    .map(found -> found.getContainerPort())
                    .findFirst()
                    .orElse(null);
        }
        return number == null
                ? null
                : new EndpointPortBuilder().withName(port.getName() == null ? "" : port.getName())
                        .withProtocol(port.getProtocol())
                        .withPort(number)
                        .build();
    }
}
