package io.claudeflow.swarm.spec;

import io.claudeflow.swarm.mesh.environment.MeshPorts;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Names of the objects that belong to one SwarmCluster. All such names are built here.
 *
 * @param namespace the SwarmCluster's namespace
 * @param cluster its name, at most 40 characters
 */
public record ClusterNames(String namespace, String cluster) {
    /** Name of the bus: {@code <namespace>/<name>}. */
    public String bus() {
        return namespace + "/" + cluster;
    }

    /** The headless Service through which members of the bus find each other. */
    public String mesh() {
        return cluster + "-mesh";
    }

    /** The hive-mind's StatefulSet, Service, PodDisruptionBudget and ServiceAccount. */
    public String hivemind() {
        return cluster + "-hivemind";
    }

    /** The pod of a hive-mind replica. */
    public String hivemindPod(int ordinal) {
        return hivemind() + "-" + ordinal;
    }

    /** The ConfigMap that names the founders of the Raft group. */
    public String group() {
        return cluster + "-hivemind-group";
    }

    /** The Secret with which the replicas authenticate to each other. */
    public String peerSecret() {
        return cluster + "-hivemind-peer";
    }

    /** The Secret with the certificate of the bus's members. */
    public String certificate() {
        return cluster + "-certificate";
    }

    /** The Secret with the authorities that sign it, which only the cluster operator reads. */
    public String authority() {
        return cluster + "-authority";
    }

    /** The Certificate with which cert-manager issues the swarm's authority, and its Secret. */
    public String issuedAuthority() {
        return cluster + "-issued-authority";
    }

    /** The ConfigMap with the CA certificates to trust. */
    public String authorities() {
        return cluster + "-authorities";
    }

    /** The memory backend's StatefulSet, Service and Secret. */
    public String memory() {
        return cluster + "-memory";
    }

    /** The Secret with the key that the operator generates for the memory's encrypted values. */
    public String memoryKey() {
        return cluster + "-memory-key";
    }

    /** The memory gateway's Deployment and Service. */
    public String memoryGateway() {
        return cluster + "-memory-gateway";
    }

    /** The claim of the volume on which the memory gateways keep the files of tasks. */
    public String files() {
        return cluster + "-files";
    }

    /** The neural service's StatefulSet and Service. */
    public String neural() {
        return cluster + "-neural";
    }

    /** {@code host:port} of the neural service's APIs. */
    public String neuralApi() {
        return host(neural()) + ":" + MeshPorts.NEURAL;
    }

    /** The model gateway's Deployment, Service and PodDisruptionBudget. */
    public String modelGateway() {
        return cluster + "-model-gateway";
    }

    /** {@code host:port} of the model gateway. */
    public String modelGatewayApi() {
        return host(modelGateway()) + ":" + MeshPorts.MODEL_GATEWAY;
    }

    /** The StatefulSet and Service of the local language model. */
    public String llm() {
        return cluster + "-llm";
    }

    /** The autoscaler's Deployment, Service and HorizontalPodAutoscaler. */
    public String autoscaler() {
        return cluster + "-autoscaler";
    }

    /** {@code host:port} of the autoscaler's API. */
    public String autoscalerApi() {
        return host(autoscaler()) + ":" + MeshPorts.AUTOSCALER;
    }

    /** The backup pod's StatefulSet. */
    public String backup() {
        return cluster + "-backup";
    }

    /** The claim of a volume in {@code spec.persistentVolumes}. */
    public String sharedVolume(String volume) {
        return cluster + "-shared-" + volume;
    }

    /** The mesh operator's Deployment. */
    public String operator() {
        return cluster + "-operator";
    }

    /** The mesh operator's ServiceAccount, Role, RoleBinding and Lease. */
    public String operatorAccount() {
        return cluster + "-mesh-operator";
    }

    /** The RoleBinding that lets the mesh operator hold its Lease, if a ClusterRole grants that. */
    public String operatorLease() {
        return cluster + "-mesh-operator-lease";
    }

    /** The ServiceAccount of all agents. */
    public String agentAccount() {
        return cluster + "-agent";
    }

    /** The ServiceAccount of Job pods that run an agent. */
    public String jobAccount() {
        return cluster + "-job";
    }

    /** The ServiceAccount of a component that has one only for its annotations, or for a service mesh. */
    public String account(String component) {
        return cluster + "-" + component;
    }

    /** The ServiceAccount whose tokens people use. */
    public String userAccount() {
        return cluster + "-user";
    }

    /** The n-th agent of a type that the cluster operator creates. */
    public String agent(String type, int number) {
        return cluster + "-" + type + "-" + number;
    }

    /** {@code <name>-mesh.<namespace>.svc}. */
    public String meshHost() {
        return host(mesh());
    }

    /** {@code host:port} of the agent gateway. */
    public String gateway() {
        return host(hivemind()) + ":" + MeshPorts.GATEWAY;
    }

    /** {@code host:port} of the memory backend, which listens on that port. */
    public String memoryServer(int port) {
        return host(memory()) + ":" + port;
    }

    /** {@code host:port} of each pod of the memory backend, separated by commas. */
    public String memoryServers(int pods, int port) {
        return IntStream.range(0, pods)
                .mapToObj(ordinal -> memory() + "-" + ordinal + "." + memoryServer(port))
                .collect(Collectors.joining(","));
    }

    /** {@code host:port} of the memory's HTTP API. */
    public String memoryApi() {
        return host(memoryGateway()) + ":" + MeshPorts.MEMORY;
    }

    /** {@code <service>.<namespace>.svc}. */
    public String host(String service) {
        return service + "." + namespace + ".svc";
    }
}
