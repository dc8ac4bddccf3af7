package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.PodsSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code spec.pods} and {@code spec.componentPods} to the pods of one component. Values that the operator or an agent's own spec has set are
 * kept, and the component's settings take precedence over the general ones.
 */
public final class PodSettings {
    private static final String MEMORY = "memory";

    private final ClusterNames names;
    private final SwarmClusterSpec cluster;
    private final String component;
    /** The component's settings, then the general ones. */
    private final List<PodsSpec> layers;

    /** @param component the value of the label {@value Labels#COMPONENT} */
    public PodSettings(ClusterNames names, SwarmClusterSpec cluster, String component) {
        this.names = names;
        this.cluster = cluster;
        this.component = component;
        this.layers = Stream.of(cluster.componentPods().get(component), cluster.pods())
                .filter(Objects::nonNull)
                .toList();
    }

    public static PodSettings of(SwarmCluster cluster, String component) {
        return new PodSettings(new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName()),
                cluster.getSpec(), component);
    }

    /** Returns the storage class, or null for the Kubernetes cluster's default class. */
    public @Nullable String storageClass() {
        return first(PodsSpec::storageClass).orElse(null);
    }

    public Map<String, String> serviceAccountAnnotations() {
        return merged(PodsSpec::serviceAccountAnnotations);
    }

    /** Whether the pods need a ServiceAccount even if they use no token: for its annotations, or as a service's identity in a service mesh. */
    public boolean needsAccount() {
        return !serviceAccountAnnotations().isEmpty()
                || MeshProxy.of(cluster).isPresent() && !component.equals(Labels.JOB);
    }

    public Map<String, String> labels() {
        return merged(PodsSpec::labels);
    }

    public Map<String, String> annotations() {
        var annotations = merged(PodsSpec::annotations);
        MeshProxy.of(cluster).ifPresent(proxy -> proxy.annotate(annotations, component));
        return annotations;
    }

    public Map<String, Quantity> requests() {
        return merged(layer -> layer.resources() == null ? Map.of() : layer.resources().requests());
    }

    /**
     * Changes a pod or template that the caller has just built.
     *
     * @param ownRequests the resource requests of an agent's or a task's own spec; null for a service
     */
    public void applyTo(ObjectMeta meta, PodSpec pod, @Nullable ResourcesSpec ownRequests) {
        labels().forEach(meta.getLabels()::putIfAbsent);
        annotations().forEach(meta.getAnnotations()::putIfAbsent);
        layers.forEach(layer -> applyScheduling(pod, layer));
        first(PodsSpec::priorityClassName).ifPresent(pod::setPriorityClassName);
        first(PodsSpec::runtimeClassName).ifPresent(pod::setRuntimeClassName);
        pod.setImagePullSecrets(
                layersWithInherited().flatMap(layer -> layer.imagePullSecrets().stream()).distinct().toList());
        if (PodParts.podSecurity().equals(pod.getSecurityContext())) {
            first(PodsSpec::securityContext).map(PodSettings::restricted).ifPresent(pod::setSecurityContext);
        }
        if (pod.getServiceAccountName() == null && needsAccount()) {
            pod.setServiceAccountName(names.account(component));
        }

        var containers = Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream()).toList();
        var variables = new ArrayList<EnvVar>();
        layersWithInherited().forEach(layer -> variables.addAll(layer.env()));
        variables.addAll(OutboundAccess.mount(cluster.network(), component, pod, containers));
        for (var container : containers) {
            container.setImagePullPolicy(Images.pullPolicy(container.getImage(), container.getImagePullPolicy()));
            addVariables(container, variables);
            applyResources(container, container == containers.getFirst(), ownRequests);
        }
    }

    /**
     * Returns the layers of settings. For the model gateway they include those of the neural service, because the gateway uses that service's image, and
     * manifests for release 0.1.0 set the gateway's proxy in that service's variables.
     */
    private Stream<PodsSpec> layersWithInherited() {
        var inherited = component.equals(Labels.MODEL_GATEWAY) ? cluster.componentPods().get(Labels.NEURAL) : null;
        return Stream.of(cluster.componentPods().get(component), inherited, cluster.pods()).filter(Objects::nonNull);
    }

    private void applyScheduling(PodSpec pod, PodsSpec layer) {
        if (!layer.nodeSelector().isEmpty()) {
            var selector = new TreeMap<>(layer.nodeSelector());
            selector.putAll(Objects.requireNonNullElse(pod.getNodeSelector(), Map.of()));
            pod.setNodeSelector(selector);
        }
        pod.setTolerations(
                Stream.concat(pod.getTolerations().stream(), layer.tolerations().stream()).distinct().toList());
        if (layer.affinity() != null) {
            pod.setAffinity(Affinities.both(pod.getAffinity(), layer.affinity()));
        }
        if (pod.getTopologySpreadConstraints().isEmpty()) {
            var own = new LabelSelector(List.of(), Labels.selector(names.cluster(), component));
            pod.setTopologySpreadConstraints(layer.topologySpreadConstraints()
                    .stream()
                    .map(spread -> spread.getLabelSelector() == null
                            ? new TopologySpreadConstraintBuilder(spread).withLabelSelector(own).build()
                            : spread)
                    .toList());
        }
    }

    /** Adds what the Pod Security level {@code restricted} needs, unless the user has said otherwise. */
    private static PodSecurityContext restricted(PodSecurityContext given) {
        var context = new PodSecurityContextBuilder(given).build();
        if (context.getRunAsNonRoot() == null && !Long.valueOf(0).equals(context.getRunAsUser())) {
            context.setRunAsNonRoot(true);
        }
        if (context.getSeccompProfile() == null) {
            context.setSeccompProfile(PodParts.podSecurity().getSeccompProfile());
        }
        return context;
    }

    /** The additional variables come last, so that they can refer to the existing ones, such as {@code $(POD_NAME)}. */
    private static void addVariables(Container container, List<EnvVar> additional) {
        var usedNames = container.getEnv().stream().map(EnvVar::getName).collect(Collectors.toCollection(HashSet::new));
        container.setEnv(Stream
                .concat(container.getEnv().stream(),
                        additional.stream().filter(variable -> usedNames.add(variable.getName())))
                .toList());
    }

    private void applyResources(Container container, boolean isMainContainer, @Nullable ResourcesSpec ownRequests) {
        var requests = new LinkedHashMap<>(container.getResources().getRequests());
        var limits = new LinkedHashMap<>(container.getResources().getLimits());
        var configuredLimits = merged(layer -> layer.resources() == null ? Map.of() : layer.resources().limits());
        if (isMainContainer) {
            requests.putAll(requests());
            if (ownRequests != null) {
                Optional.ofNullable(ownRequests.cpu()).ifPresent(cpu -> requests.put("cpu", cpu));
                Optional.ofNullable(ownRequests.memory()).ifPresent(memory -> requests.put(MEMORY, memory));
            }
            if (ignoresGeneralMemoryLimit()) {
                configuredLimits.remove(MEMORY);
            }
            limits.putAll(configuredLimits);
        } else {
            // Only these limits apply to the other containers. Any other resource, such as a GPU, would be allocated once for each container.
            configuredLimits.keySet().retainAll(Set.of("cpu", MEMORY, "ephemeral-storage"));
            configuredLimits.forEach(limits::putIfAbsent);
        }
        limits.replaceAll((name, limit) -> Collections.max(List.of(limit, requests.getOrDefault(name, limit))));
        container.setResources(new ResourceRequirementsBuilder().withRequests(requests).withLimits(limits).build());
    }

    /**
     * Whether the general memory limit must be ignored. It would kill a server that holds entries or a language model in memory, so only the component's
     * own limit applies to such a server.
     */
    private boolean ignoresGeneralMemoryLimit() {
        var own = cluster.componentPods().get(component);
        return (component.equals(Labels.MEMORY) || component.equals(Labels.LLM))
                && (own == null || own.resources() == null || !own.resources().limits().containsKey(MEMORY));
    }

    private <T> Optional<T> first(Function<PodsSpec, @Nullable T> field) {
        return layers.stream().<T>flatMap(layer -> Stream.ofNullable(field.apply(layer))).findFirst();
    }

    private <V> Map<String, V> merged(Function<PodsSpec, Map<String, V>> field) {
        var merged = new TreeMap<String, V>();
        layers.forEach(layer -> field.apply(layer).forEach(merged::putIfAbsent));
        return merged;
    }
}
