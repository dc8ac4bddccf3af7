package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.NetworkSpec;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives {@code spec.network.proxy} and {@code spec.network.trustedCa} to the pods that connect to servers outside the swarm. */
final class OutboundAccess {
    private static final Set<String> COMPONENTS = Set.of(Labels.NEURAL, Labels.MODEL_GATEWAY, Labels.LLM,
            Labels.MEMORY_GATEWAY,
            Labels.BACKUP, Labels.OPERATOR,
            Labels.AUTOSCALER, Labels.AGENT, Labels.JOB);
    private static final String VOLUME = "trusted-ca";
    private static final String FOLDER = "/etc/swarm/trusted-ca";
    private static final String FILE = "ca.crt";

    private OutboundAccess() {}

    /** Mounts the certificates into the containers, and returns the variables that these need. */
    static List<EnvVar> mount(@Nullable NetworkSpec network, String component, PodSpec pod,
            List<Container> containers) {
        if (network == null || !COMPONENTS.contains(component)) {
            return List.of();
        }
        var variables = new ArrayList<EnvVar>();
        var proxy = network.proxy();
        if (proxy != null) {
            var direct = Stream.concat(Outbound.ALWAYS_DIRECT.stream(), proxy.noProxy().stream())
                    .collect(Collectors.joining(","));
            // Programs differ in the spelling that they read: curl ignores HTTP_PROXY.
            for (var variable : List.of(PodParts.env(Outbound.HTTPS_PROXY, proxy.url()),
                    PodParts.env(Outbound.HTTP_PROXY, proxy.url()),
                    PodParts.env(Outbound.NO_PROXY, direct))) {
                variables.add(variable);
                variables.add(
                        PodParts.env(variable.getName().toLowerCase(Locale.ROOT), "$(" + variable.getName() + ")"));
            }
        }
        var ca = network.trustedCa();
        if (ca != null) {
            pod.getVolumes()
                    .add(new VolumeBuilder().withName(VOLUME)
                            .withNewConfigMap()
                            .withName(ca.configMap())
                            .addNewItem()
                            .withKey(Objects.requireNonNullElse(ca.key(), FILE))
                            .withPath(FILE)
                            .endItem()
                            .endConfigMap()
                            .build());
            containers.forEach(container -> container.getVolumeMounts()
                    .add(PodParts.readOnlyMount(VOLUME, FOLDER)));
            variables.add(PodParts.env(Outbound.TRUSTED_CA, FOLDER + "/" + FILE));
        }
        return variables;
    }
}
