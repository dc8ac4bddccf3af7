package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.cluster.MemorySpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Mounts the encryption keys into the memory gateway: the Secret that the spec names, and the one that the operator generates. The
 * generated one stays mounted when the spec names another one later, because entries may still need it.
 */
public final class MemoryKeys {
    /** Name of the first key in its Secret unless the spec names one. */
    public static final String NAME = "key";

    private static final String FOLDER = "/etc/memory-keys/";

    private final List<Source> sources = new ArrayList<>();

    /** A Secret with keys, the name of its volume in the pod, and the name of its first key. */
    private record Source(String secret, String volume, String key) {
        String folder() {
            return FOLDER + volume;
        }
    }

    public MemoryKeys(MemorySpec spec, ClusterNames names) {
        if (spec.encryption() != null) {
            var given = spec.encryption().keySecretRef();
            sources.add(new Source(given.name(), "given-keys", Objects.requireNonNullElse(given.key(), NAME)));
        }
        sources.add(new Source(names.memoryKey(), "made-keys", NAME));
    }

    /** Whether the operator has to generate the key. */
    public static boolean made(SwarmClusterSpec spec) {
        var memory = spec.memoryOrDefault();
        return memory != null && memory.encryption() == null;
    }

    EnvVar env() {
        return PodParts.env(MemoryVariables.KEYS,
                sources.stream().map(source -> source.folder() + "/" + source.key()).collect(Collectors.joining(",")));
    }

    List<VolumeMount> mounts() {
        return sources.stream().map(source -> PodParts.readOnlyMount(source.volume(), source.folder())).toList();
    }

    /** The Secrets are optional: without one, only encrypted values cannot be written and read, and the memory still starts. */
    List<Volume> volumes() {
        return sources.stream().map(source -> PodParts.optionalSecret(source.volume(), source.secret())).toList();
    }
}
