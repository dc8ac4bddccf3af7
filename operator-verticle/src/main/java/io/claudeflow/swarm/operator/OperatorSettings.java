package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.time.LeaseClock;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.OtlpTracer;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.operator.cluster.adapter.monitoring.MonitoringSettings;
import io.claudeflow.swarm.operator.cluster.certificate.Issuance;
import io.claudeflow.swarm.operator.cluster.certificate.Issuer;
import io.claudeflow.swarm.operator.cluster.resources.MeshOperators;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.operator.shared.lease.LeaseTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of an operator, from its environment.
 *
 * @param podName also its identity in the Lease
 * @param podNamespace namespace of the Lease
 * @param address that health and metrics are served on
 * @param lease name of the Lease
 * @param namespace cluster operator: the one namespace that it serves, or null for all
 * @param meshOperators cluster operator: settings for the mesh operators of all swarms
 * @param issuance cluster operator: how the pods of swarms get certificates
 * @param swarm mesh operator: the swarm that it works for, else null
 * @param tracer exports the spans of its work on tasks
 * @param monitoring cluster operator: settings for the alert rules and dashboards of all swarms
 * @param restores mesh operator: whether its swarm was founded from a backup
 * @param leaseTimes how patient its leader election is
 * @param outbound mesh operator: the proxy and the CA for the servers of repositories
 * @param scratch mesh operator: the folder for temporary files
 */
record OperatorSettings(String podName, String podNamespace, String address, int monitoringPort, String lease,
        Images images, @Nullable String namespace, MeshOperators meshOperators, Issuance issuance,
        @Nullable SwarmId swarm, LeaseTimes leaseTimes,
        Tracer tracer, MonitoringSettings monitoring, boolean restores, Outbound outbound, Path scratch) {
    private static final String ANY_ADDRESS = "0.0.0.0";

    /** Only the pods of a local swarm have loopback addresses. */
    boolean local() {
        return address.startsWith("127.");
    }

    enum Role {
        CLUSTER,
        MESH
    }

    /**
     * Reads the configuration.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException naming all problems at once
     */
    static OperatorSettings of(Environment environment) {
        var settings = Settings.of(environment.variables(), OperatorVariables.PREFIX);
        var role = settings.required(OperatorVariables.ROLE, Role.CLUSTER, OperatorSettings::role);
        var pod = settings.text(MeshVariables.POD_NAME);
        var podNamespace = settings.text(MeshVariables.POD_NAMESPACE);
        var address = settings.text(MeshVariables.POD_IP, ANY_ADDRESS);
        int port = settings.port(MeshVariables.MONITORING_PORT, MeshPorts.OPERATOR_MONITORING);
        var images = images(settings);
        var namespace = settings.text(OperatorVariables.NAMESPACE, "");
        var leaseRole = settings.text(OperatorVariables.MESH_LEASE_ROLE, "");
        var meshOperators = new MeshOperators(settings.number(OperatorVariables.MESH_REPLICAS, 1, 1, 5),
                leaseRole.isEmpty() ? null : leaseRole);
        var issuance = new Issuance(settings.duration(OperatorVariables.CERTIFICATE_LIFE, Duration.ofDays(30)),
                settings.optional(OperatorVariables.CERTIFICATE_ISSUER, Optional.<Issuer>empty(),
                        text -> Optional.of(Issuer.parse(text))).orElse(null));
        SwarmId swarm = null;
        if (role == Role.MESH) {
            var cluster = settings.text(MeshVariables.CLUSTER);
            swarm = new SwarmId(podNamespace, cluster, settings.text(MeshVariables.CLUSTER_UID),
                    Certificates.from(settings, environment).fingerprint());
        }
        var lease = settings.text(OperatorVariables.LEASE,
                swarm == null ? "swarm-operator" : swarm.names().operatorAccount());
        var tracer = OtlpTracer.from(settings, "swarm-operator");
        var leaseTimes = settings.optional(OperatorVariables.LEASE_DURATION, LeaseTimes.ALONE, LeaseTimes::parse)
                .on(LeaseClock.from(settings));
        var monitoring = MonitoringSettings.from(settings);
        boolean restores = settings.flag(OperatorVariables.RESTORES, false);
        var outbound = role == Role.MESH ? Outbound.from(settings, environment) : Outbound.DIRECT;
        settings.check();
        return new OperatorSettings(pod, podNamespace, address, port, lease, images,
                namespace.isEmpty() ? null : namespace, meshOperators, issuance, swarm, leaseTimes,
                tracer, monitoring, restores, outbound, environment.path("/tmp"));
    }

    private static Images images(Settings settings) {
        var registry = settings.text(OperatorVariables.REGISTRY, "");
        BinaryOperator<String> image = (variable, released) -> settings.text(variable, Images.in(registry, released));
        var release = Images.ofRelease();
        return new Images(image.apply(OperatorVariables.IMAGE, release.operator()),
                image.apply(OperatorVariables.HIVEMIND_IMAGE, release.hivemind()),
                image.apply(OperatorVariables.AGENT_IMAGE, release.agent()),
                image.apply(OperatorVariables.MEMORY_GATEWAY_IMAGE, release.memoryGateway()),
                image.apply(OperatorVariables.NEURAL_IMAGE, release.neural()),
                image.apply(OperatorVariables.NEURAL_GPU_IMAGE, release.neuralGpu()),
                image.apply(OperatorVariables.AUTOSCALER_IMAGE, release.autoscaler()),
                image.apply(OperatorVariables.LLM_IMAGE, release.llm()), Images.memoryServers(image),
                settings.text(OperatorVariables.PULL_POLICY, release.pullPolicy()));
    }

    private static Role role(String word) {
        return switch (word) {
            case "cluster" -> Role.CLUSTER;
            case "mesh" -> Role.MESH;
            default -> throw new IllegalArgumentException("allowed are cluster, mesh and backup");
        };
    }
}
