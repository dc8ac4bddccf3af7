package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.claudeflow.swarm.operator.cluster.adapter.volumes.UnsavedVolumes;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.MemoryKeys;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A Secret with a random token that is generated once. Data derived from the token is updated when a new release derives it differently.
 *
 * @param key of the token itself
 * @param content derives the Secret's data from the token
 */
record RandomSecret(String name, String component, String key, Function<String, Map<String, String>> content,
        Lifetime lifetime) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** What becomes of a Secret when its SwarmCluster is deleted. */
    enum Lifetime {
        /** It is deleted too. */
        OWNED,
        /** It is deleted too, unless it has lost its owner earlier: the backups of that time may still need it. */
        OWNED_UNLESS_KEPT,
        /** It has no owner and stays. The next SwarmCluster of that name takes it as it is. */
        KEPT
    }

    /** Secret with which the hive-mind's replicas authenticate to each other. */
    static RandomSecret peer(ClusterNames names) {
        return new RandomSecret(names.peerSecret(), Labels.HIVEMIND, "token", token -> Map.of("token", token),
                Lifetime.OWNED);
    }

    /** The memory gateway's password and the Redis users. */
    static RandomSecret memory(String name) {
        return new RandomSecret(name, Labels.MEMORY, MemoryVariables.PASSWORD,
                password -> Map.of(MemoryVariables.PASSWORD, password, MemoryObjects.USERS, RedisUsers.acl(password),
                        MemoryObjects.REPLICA, RedisUsers.replica(password)),
                Lifetime.OWNED);
    }

    /** Key that encrypts values of the memory, unless the spec names a Secret. Backups are of no use without it. */
    static RandomSecret memoryKey(ClusterNames names, boolean backups) {
        return new RandomSecret(names.memoryKey(), Labels.MEMORY, MemoryKeys.NAME, key -> Map.of(MemoryKeys.NAME, key),
                backups ? Lifetime.KEPT : Lifetime.OWNED_UNLESS_KEPT);
    }

    ApplyResult<Secret> apply(SwarmCluster cluster, KubernetesClient client) {
        boolean kept = lifetime == Lifetime.KEPT;
        try {
            var before = client.secrets().inNamespace(cluster.getMetadata().getNamespace()).withName(name).get();
            if (before != null && leftFor(cluster, before)) {
                return new ApplyResult.Unchanged<>(before);
            }
            if (before != null && kept && Owner.controls(cluster, before)) {
                return new ApplyResult.Written<>(client.resource(before)
                        .edit(secret -> secret.edit()
                                .editMetadata()
                                .withOwnerReferences(List.of())
                                .endMetadata()
                                .build()));
            }
            if (before != null) {
                return Owner.controls(cluster, before) ? renewed(before, client) : ApplyResult.taken(cluster, before);
            }
            var meta = ClusterObjects.meta(cluster, name, component);
            if (kept) {
                meta.setOwnerReferences(List.of());
            }
            var word = new byte[32];
            RANDOM.nextBytes(word);
            return new ApplyResult.Written<>(client.resource(new SecretBuilder()
                    .withMetadata(meta)
                    .withType("Opaque")
                    .withStringData(content.apply(HexFormat.of().formatHex(word)))
                    .build()).create());
        } catch (KubernetesClientException e) {
            return ApplyResult.of(e);
        }
    }

    private boolean leftFor(SwarmCluster cluster, Secret secret) {
        var meta = secret.getMetadata();
        return (lifetime != Lifetime.OWNED || UnsavedVolumes.kept(secret)) && meta.getOwnerReferences().isEmpty()
                && cluster.getMetadata().getName().equals(meta.getLabels().get(Labels.CLUSTER));
    }

    ApplyResult<Secret> renewed(Secret before, KubernetesClient client) {
        var data = SecretFiles.read(before);
        var word = data.get(key);
        if (word == null || data.entrySet().containsAll(content.apply(word).entrySet())) {
            return new ApplyResult.Unchanged<>(before);
        }
        return new ApplyResult.Written<>(client.resource(before)
                .edit(secret -> new SecretBuilder(secret).addToStringData(content.apply(word)).build()));
    }
}
