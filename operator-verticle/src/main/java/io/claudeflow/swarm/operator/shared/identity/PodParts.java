package io.claudeflow.swarm.operator.shared.identity;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HTTPGetActionBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Parts shared by the pods that the operators create. */
public final class PodParts {
    public static final String GPU = "nvidia.com/gpu";
    /** Where Kubernetes mounts the token of a pod's ServiceAccount. */
    public static final String ACCOUNT_FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static final long USER = 1000;
    private static final String SCRATCH = "tmp";

    private PodParts() {}

    public static EnvVar env(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** Variables with the pod's own name, namespace, UID and address, and its SwarmCluster. */
    public static List<EnvVar> self(ClusterNames names, String clusterUid) {
        var env = new ArrayList<EnvVar>();
        env.add(field(MeshVariables.POD_NAME, "metadata.name"));
        env.add(field(MeshVariables.POD_NAMESPACE, "metadata.namespace"));
        env.add(field(MeshVariables.POD_UID, "metadata.uid"));
        env.add(field(MeshVariables.POD_IP, "status.podIP"));
        env.add(env(MeshVariables.CLUSTER, names.cluster()));
        env.add(env(MeshVariables.CLUSTER_UID, clusterUid));
        return env;
    }

    /** {@link #self}, and the variables of members of the bus. */
    public static List<EnvVar> member(ClusterNames names, String clusterUid) {
        var env = self(names, clusterUid);
        env.add(env(MeshVariables.MESH, names.bus()));
        env.add(env(MeshVariables.MESH_SERVICE, names.meshHost()));
        return env;
    }

    /** Variable with the tracing endpoint, if the swarm has one. */
    public static List<EnvVar> tracing(SwarmClusterSpec spec) {
        var monitoring = spec.monitoring();
        return monitoring == null || !monitoring.on() || monitoring.tracing() == null
                ? List.of()
                : List.of(env(MeshVariables.TRACING_ENDPOINT, monitoring.tracing().endpoint()));
    }

    private static EnvVar field(String name, String path) {
        return new EnvVarBuilder().withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withApiVersion("v1")
                .withFieldPath(path)
                .endFieldRef()
                .endValueFrom()
                .build();
    }

    /**
     * Liveness probe: it starts after five minutes and fails after two minutes without an answer. On a busy node where many pods start at
     * once, each may be that slow; if restarted, none would ever finish starting.
     */
    public static Probe liveness(int port) {
        return probe("/healthz", port).withInitialDelaySeconds(300)
                .withPeriodSeconds(10)
                .withTimeoutSeconds(10)
                .withFailureThreshold(12)
                .build();
    }

    /** Readiness probe, for rollouts and disruption budgets. Each probe opens a connection, which is much of the work of an idle pod. */
    public static Probe readiness(int port) {
        return probe("/readyz", port).withPeriodSeconds(5).withFailureThreshold(2).build();
    }

    private static ProbeBuilder probe(String path, int port) {
        return new ProbeBuilder()
                .withHttpGet(new HTTPGetActionBuilder().withPath(path).withPort(new IntOrString(port)).build())
                .withTimeoutSeconds(2);
    }

    /** A container of one of our services with an HTTP API: its ports, probes, folder for temporary files and security context. */
    public static ContainerBuilder httpService(String name, int port) {
        return service(name).withPorts(port("http", port), port("metrics", MeshPorts.MONITORING));
    }

    /** The same without an API. */
    public static ContainerBuilder service(String name) {
        return new ContainerBuilder().withName(name)
                .withPorts(port("metrics", MeshPorts.MONITORING))
                .withVolumeMounts(scratchMount())
                .withLivenessProbe(liveness(MeshPorts.MONITORING))
                .withReadinessProbe(readiness(MeshPorts.MONITORING))
                .withSecurityContext(containerSecurity());
    }

    public static ContainerPort port(String name, int number) {
        return new ContainerPortBuilder().withName(name).withContainerPort(number).withProtocol("TCP").build();
    }

    /** A pod that does not talk to the Kubernetes API, with the volume for temporary files. */
    public static PodSpecBuilder withoutApiAccess() {
        return new PodSpecBuilder().withEnableServiceLinks(false)
                .withAutomountServiceAccountToken(false)
                .withTerminationGracePeriodSeconds(30L)
                .withSecurityContext(podSecurity())
                .withVolumes(scratch());
    }

    /** Mounts a user's Secret. It is optional, so that the pod starts without it and can say that it is missing. */
    public static void mountOptional(String secret, String volume, String path, PodSpecBuilder pod,
            ContainerBuilder container) {
        pod.addToVolumes(optionalSecret(volume, secret));
        container.addToVolumeMounts(readOnlyMount(volume, path));
    }

    public static Volume secret(String volume, String secret) {
        return new VolumeBuilder().withName(volume).withNewSecret().withSecretName(secret).endSecret().build();
    }

    public static Volume optionalSecret(String volume, String secret) {
        return secret(volume, secret).edit().editSecret().withOptional(true).endSecret().build();
    }

    public static Volume configMap(String volume, String configMap) {
        return new VolumeBuilder().withName(volume).withNewConfigMap().withName(configMap).endConfigMap().build();
    }

    public static VolumeMount mount(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }

    public static VolumeMount readOnlyMount(String volume, String path) {
        return mount(volume, path).edit().withReadOnly(true).build();
    }

    /** Prefers different nodes and zones for these pods. */
    public static Affinity apart(Map<String, String> selector) {
        var apart = new AffinityBuilder().withNewPodAntiAffinity();
        for (var topology : List.of("kubernetes.io/hostname", "topology.kubernetes.io/zone")) {
            apart.addNewPreferredDuringSchedulingIgnoredDuringExecution()
                    .withWeight(100)
                    .withNewPodAffinityTerm()
                    .withTopologyKey(topology)
                    .withNewLabelSelector()
                    .withMatchLabels(selector)
                    .endLabelSelector()
                    .endPodAffinityTerm()
                    .endPreferredDuringSchedulingIgnoredDuringExecution();
        }
        return apart.endPodAntiAffinity().build();
    }

    /** The volume of {@link #scratchMount}. */
    public static Volume scratch() {
        return new VolumeBuilder().withName(SCRATCH).withNewEmptyDir().endEmptyDir().build();
    }

    /** A writable folder for temporary files, which are deleted with the pod. */
    public static VolumeMount scratchMount() {
        return mount(SCRATCH, "/tmp");
    }

    /** Not root, with the runtime's default seccomp profile. */
    public static PodSecurityContext podSecurity() {
        return new PodSecurityContextBuilder().withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    /** No privilege escalation, no capabilities, and a read-only root file system. */
    public static SecurityContext containerSecurity() {
        return foreignSecurity().edit().withReadOnlyRootFilesystem(true).build();
    }

    /** For images of others: no privilege escalation and no capabilities, but a writable root file system. */
    public static SecurityContext foreignSecurity() {
        return new SecurityContextBuilder().withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }
}
