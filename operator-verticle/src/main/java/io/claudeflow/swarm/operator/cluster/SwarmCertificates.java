package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.certificate.AuthoritySource;
import io.claudeflow.swarm.operator.cluster.certificate.Issuance;
import io.claudeflow.swarm.operator.cluster.certificate.IssuedCertificate;
import io.claudeflow.swarm.operator.cluster.resources.PodCertificate;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues the certificate of a swarm's pods, and renews it when a third of its lifetime is left. */
final class SwarmCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(SwarmCertificates.class);

    /** For swarms that already have certificates while new swarms get none. */
    private static final Duration LIFE = Duration.ofDays(30);

    private final boolean usual;
    private final Duration life;
    private final @Nullable IssuedAuthority issued;
    private final Clock clock;

    SwarmCertificates(Issuance issuance, Clock clock) {
        this.usual = issuance.life().isPositive();
        this.life = usual ? issuance.life() : LIFE;
        this.issued = issuance.issuer() == null
                ? null
                : new IssuedAuthority(issuance.issuer(), life.multipliedBy(AuthoritySource.GENERATIONS));
        this.clock = clock;
    }

    /**
     * Whether a swarm's pods have certificates. This never changes for a running swarm: during a rolling update, replicas with and without
     * TLS could not talk to each other.
     *
     * @param hivemind null: the swarm is new
     */
    boolean wanted(@Nullable StatefulSet hivemind) {
        return hivemind == null
                ? usual
                : hivemind.getSpec().getTemplate().getMetadata().getAnnotations().containsKey(Labels.AUTHORITIES);
    }

    /** Issues or renews the Secret that the pods mount. */
    ApplyResult<Secret> apply(SwarmCluster cluster, KubernetesClient client) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        try {
            var present = read(names, names.certificate(), client);
            if (present != null && Owner.controls(cluster, present)
                    && renewal(present).isAfter(clock.instant())
                    && IssuedCertificate.covers(SecretFiles.read(present), hosts(names))) {
                return new ApplyResult.Unchanged<>(present);
            }
            var authorities = read(names, names.authority(), client);
            var made = issued == null ? null : read(names, names.issuedAuthority(), client);
            var foreign = Stream.of(present, authorities, made)
                    .filter(Objects::nonNull)
                    .filter(secret -> !Owner.controls(cluster, secret))
                    .findFirst();
            if (foreign.isPresent()) {
                return ApplyResult.taken(cluster, foreign.get());
            }
            var source = AuthoritySource.own(names.bus(), clock.instant(), life);
            if (issued != null) {
                var offer = issued.ask(cluster, names, made, client);
                var offered = offer.authority();
                if (offered == null && authorities == null) {
                    return new ApplyResult.Awaited<>(offer.words());
                }
                // A running swarm keeps the authority that it has.
                source = has -> offered == null ? Objects.requireNonNull(has) : offered;
            }
            // A certificate that only lacks a host name leaves the authorities as they are.
            var issue = IssuedCertificate.next(source, authorities == null ? null : SecretFiles.read(authorities),
                    present == null || renewal(present).isAfter(clock.instant())
                            ? null
                            : SecretFiles.read(present).get(PodCertificate.AUTHORITIES),
                    hosts(names),
                    clock.instant(),
                    life);
            SecretFiles.write(cluster, names.authority(), issue.authorities(), client);
            var written = SecretFiles.writeCertificate(cluster, names.certificate(), issue.certificate(), client);
            LOG.atInfo()
                    .addKeyValue("cluster", names.bus())
                    .addKeyValue("until", facts(written).ends())
                    .log("certificate issued");
            tell(names, facts(written).serial(), client);
            return new ApplyResult.Written<>(written);
        } catch (KubernetesClientException e) {
            return ApplyResult.of(e);
        }
    }

    /** Changes an annotation of the pods, which makes the kubelet update mounted files at once instead of within 90 seconds. */
    private static void tell(ClusterNames names, String serial, KubernetesClient client) {
        var patch = Serialization
                .asJson(Map.of("metadata", Map.of("annotations", Map.of(Labels.CERTIFICATE, serial))));
        client.pods()
                .inNamespace(names.namespace())
                .withLabel(Labels.MESH, names.cluster())
                .resources()
                .forEach(pod -> {
                    try {
                        pod.patch(PatchContext.of(PatchType.JSON_MERGE), patch);
                    } catch (KubernetesClientException e) {
                        LOG.atDebug().setCause(e).log("a pod was not told of its certificate: it may be gone");
                    }
                });
    }

    /** Host names that pods use for each other, agents for the gateways, and people for {@code kubectl port-forward}. */
    private static List<String> hosts(ClusterNames names) {
        return List.of("*." + names.meshHost(), names.host(names.hivemind()), names.host(names.memoryGateway()),
                names.host(names.neural()), names.host(names.modelGateway()), names.host(names.autoscaler()),
                "localhost");
    }

    private static @Nullable Secret read(ClusterNames names, String name, KubernetesClient client) {
        return client.secrets().inNamespace(names.namespace()).withName(name).get();
    }

    private static IssuedCertificate.Validity facts(Secret certificate) {
        return IssuedCertificate.Validity.of(SecretFiles.read(certificate).get(SecretFiles.CERTIFICATE))
                .orElse(new IssuedCertificate.Validity("", Instant.EPOCH, Instant.EPOCH));
    }

    /** When the certificate in that Secret has to be renewed. */
    static Instant renewal(Secret certificate) {
        return facts(certificate).renewal();
    }

    /** The part of that Secret that pod templates need. */
    static PodCertificate podCertificate(Secret certificate) {
        return new PodCertificate(SecretFiles.read(certificate).getOrDefault(PodCertificate.AUTHORITIES, ""));
    }
}
