package io.claudeflow.swarm.local.kubelet;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads ConfigMaps, Secrets and claims from the API server, without a cache. Blocking. */
final class ApiSources implements Sources, PodVolumes.Claims {
    private static final String ROOT_CA = "kube-root-ca.crt";

    private final KubernetesClient client;
    private final Path volumes;

    /** @param volumes the folder with the directories of volumes, named after their volumes */
    ApiSources(KubernetesClient client, Path volumes) {
        this.client = client;
        this.volumes = volumes;
    }

    @Override
    public Optional<Map<String, byte[]>> configMap(String namespace, String name) {
        return Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(name).get()).map(map -> {
            var data = new HashMap<String, byte[]>();
            if (map.getData() != null) {
                map.getData().forEach((key, value) -> data.put(key, value.getBytes(StandardCharsets.UTF_8)));
            }
            var authority = client.getConfiguration().getCaCertData();
            if (name.equals(ROOT_CA) && authority != null) {
                // After a start with new certificates, a controller updates this ConfigMap. A pod that starts before that would never trust the API server.
                data.put("ca.crt",
                        authority.contains("BEGIN CERTIFICATE")
                                ? authority.getBytes(StandardCharsets.UTF_8)
                                : Base64.getDecoder().decode(authority));
            }
            if (map.getBinaryData() != null) {
                map.getBinaryData().forEach((key, value) -> data.put(key, Base64.getDecoder().decode(value)));
            }
            return data;
        });
    }

    @Override
    public Optional<Map<String, byte[]>> secret(String namespace, String name) {
        return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get()).map(secret -> {
            var data = new HashMap<String, byte[]>();
            if (secret.getData() != null) {
                secret.getData().forEach((key, value) -> data.put(key, Base64.getDecoder().decode(value)));
            }
            return data;
        });
    }

    @Override
    public Path directory(String namespace, String claim) throws MissingDependency {
        var found = client.persistentVolumeClaims().inNamespace(namespace).withName(claim).get();
        if (found == null) {
            throw new MissingDependency("persistentvolumeclaim \"" + claim + "\" not found");
        }
        if (found.getStatus() == null || !"Bound".equals(found.getStatus().getPhase())) {
            throw new MissingDependency("persistentvolumeclaim \"" + claim + "\" is not bound yet");
        }
        var volume = client.persistentVolumes().withName(found.getSpec().getVolumeName()).get();
        if (volume == null) {
            throw new MissingDependency("persistentvolume \"" + found.getSpec().getVolumeName() + "\" not found");
        }
        // Looks in the volumes folder first, because the path in a PersistentVolume cannot be changed, but the data directory may have been
        // copied or moved.
        var made = volumes.resolve(volume.getMetadata().getName());
        if (Files.isDirectory(made)) {
            return made;
        }
        if (volume.getSpec().getHostPath() != null) {
            return Path.of(volume.getSpec().getHostPath().getPath());
        }
        if (volume.getSpec().getLocal() != null) {
            return Path.of(volume.getSpec().getLocal().getPath());
        }
        throw new MissingDependency(
                "persistentvolume \"" + found.getSpec().getVolumeName() + "\" is neither hostPath nor local");
    }
}
