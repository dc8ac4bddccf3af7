package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Adds the swarm's certificate to the pods that are members of the bus. They reload a renewed certificate themselves; a change of
 * authorities changes the pod template and so causes a rolling restart.
 *
 * @param authorities the CA certificates that the pods trust, in PEM; agents trust them too
 */
public record PodCertificate(String authorities) {
    /** Key of the ConfigMap that has {@link #authorities}. */
    public static final String AUTHORITIES = "ca.crt";

    private static final String VOLUME = "certificate";
    private static final String FOLDER = "/etc/swarm/certificate";
    /** By the names of the ports that use TLS. */
    private static final Map<String, String> PROTOCOLS = Map.of("http", "https", "gateway", "https", "bus", "tls",
            "peer", "tls", "raft", "tls", "tcp-bridge", "tls");

    /** Adds the certificate to the pod templates of members, and the ConfigMap with the authorities. */
    List<HasMetadata> givenTo(List<HasMetadata> objects, SwarmCluster cluster, ClusterNames names) {
        var all = new ArrayList<HasMetadata>();
        all.add(new ConfigMapBuilder()
                .withMetadata(ClusterObjects.meta(cluster, names.authorities(), Labels.SWARM))
                .withData(Map.of(AUTHORITIES, authorities))
                .build());
        objects.stream().map(object -> givenTo(object, names)).forEach(all::add);
        return all;
    }

    private HasMetadata givenTo(HasMetadata object, ClusterNames names) {
        return switch (object) {
            case StatefulSet set when member(set.getSpec().getTemplate()) -> new StatefulSetBuilder(set).editSpec()
                    .withTemplate(with(set.getSpec().getTemplate(), names))
                    .endSpec()
                    .build();
            case Deployment deployment when member(deployment.getSpec().getTemplate()) ->
                new DeploymentBuilder(deployment).editSpec()
                        .withTemplate(with(deployment.getSpec().getTemplate(), names))
                        .endSpec()
                        .build();
            case Service service when !service.getMetadata().getName().equals(names.llm()) -> withProtocols(service);
            default -> object;
        };
    }

    /** A service mesh such as Istio would otherwise take a port named {@code http} for plain text. */
    private static Service withProtocols(Service service) {
        var copy = service.edit().build();
        copy.getSpec().getPorts().forEach(port -> port.setAppProtocol(PROTOCOLS.get(port.getName())));
        return copy;
    }

    private static boolean member(PodTemplateSpec template) {
        return template.getMetadata().getLabels().containsKey(Labels.MESH);
    }

    private PodTemplateSpec with(PodTemplateSpec template, ClusterNames names) {
        return new PodTemplateSpecBuilder(template).editMetadata()
                .addToAnnotations(Labels.AUTHORITIES, Certificates.fingerprint(authorities))
                .endMetadata()
                .editSpec()
                .addToVolumes(PodParts.secret(VOLUME, names.certificate()))
                .editMatchingContainer(
                        container -> container.hasMatchingEnv(env -> MeshVariables.MESH.equals(env.getName())))
                .addToEnv(PodParts.env(Certificates.FOLDER, FOLDER))
                .addToVolumeMounts(PodParts.readOnlyMount(VOLUME, FOLDER))
                .endContainer()
                .endSpec()
                .build();
    }
}
