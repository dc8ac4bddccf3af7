package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.local.files.Folders;
import io.claudeflow.swarm.local.kubelet.Projection.TokenSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The volumes of one pod, in {@code volumes/} in its folder, and a mount root per container in which each mount path is a link to its
 * volume. Confined to the pod's worker.
 */
final class PodVolumes {
    private final Path folder;
    private final Sources sources;
    private final Claims claims;
    private final Function<ServiceAccountTokenProjection, Tokens.Token> request;
    private final Map<String, AtomicFolder> made = new HashMap<>();
    private final Map<ServiceAccountTokenProjection, Tokens.Token> tokens = new HashMap<>();

    /** Finds the directory of a bound claim. */
    @FunctionalInterface
    interface Claims {
        Path directory(String namespace, String claim) throws MissingDependency;
    }

    PodVolumes(Path folder, Sources sources, Claims claims,
            Function<ServiceAccountTokenProjection, Tokens.Token> request) {
        this.folder = folder;
        this.sources = sources;
        this.claims = claims;
        this.request = request;
    }

    /** Creates all volumes, or updates existing ones. */
    void mount(DownwardApi downward) throws MissingDependency, IOException {
        Folders.makePrivate(folder);
        for (var volume : downward.pod().getSpec().getVolumes()) {
            mount(volume, downward);
        }
    }

    private void mount(Volume volume, DownwardApi downward) throws MissingDependency, IOException {
        var path = path(volume.getName());
        if (Projection.handles(volume)) {
            var atomic = made.computeIfAbsent(volume.getName(), _ -> new AtomicFolder(path));
            atomic.write(Projection.files(volume, sources, downward, tokenSource()));
        } else if (volume.getEmptyDir() != null) {
            Files.createDirectories(path);
        } else if (volume.getPersistentVolumeClaim() != null) {
            link(path, claims.directory(downward.pod().getMetadata().getNamespace(),
                    volume.getPersistentVolumeClaim().getClaimName()));
        } else if (volume.getHostPath() != null) {
            link(path, hostPath(volume));
        } else {
            throw new MissingDependency("volume \"" + volume.getName()
                    + "\" is of a kind that is not supported here: use emptyDir, configMap, secret, projected, downwardAPI, "
                    + "persistentVolumeClaim or hostPath");
        }
    }

    private static Path hostPath(Volume volume) throws MissingDependency, IOException {
        var path = Path.of(volume.getHostPath().getPath());
        var type = volume.getHostPath().getType();
        if ("DirectoryOrCreate".equals(type)) {
            Files.createDirectories(path);
        } else if (type != null && !type.isEmpty() && !Files.exists(path)) {
            throw new MissingDependency("hostPath " + path + " does not exist");
        }
        return path;
    }

    private TokenSource tokenSource() {
        return wanted -> {
            var token = tokens.get(wanted);
            if (token == null || !Instant.now().isBefore(token.renewAt())) {
                token = request.apply(wanted);
                tokens.put(wanted, token);
            }
            return token.text();
        };
    }

    /** When the next token has to be renewed. */
    Optional<Instant> renewAt() {
        return tokens.values().stream().map(Tokens.Token::renewAt).min(Comparator.naturalOrder());
    }

    /** Creates links for the container's mount paths below that root. */
    void link(Container container, Path root, Map<String, String> environment) throws IOException, MissingDependency {
        Files.createDirectories(root);
        var mounts = container.getVolumeMounts()
                .stream()
                .sorted(Comparator.comparingInt(mount -> mount.getMountPath().length()))
                .toList();
        for (var mount : mounts) {
            var target = root.resolve(Path.of("/").relativize(Path.of(mount.getMountPath()))).normalize();
            if (!target.startsWith(root) || target.equals(root)) {
                throw new MissingDependency("mountPath " + mount.getMountPath() + " is not below /");
            }
            Files.createDirectories(target.getParent());
            link(target, within(mount, environment));
        }
    }

    private Path within(VolumeMount mount, Map<String, String> environment) throws IOException, MissingDependency {
        var volume = path(mount.getName());
        var sub = mount.getSubPathExpr() != null
                ? EnvironmentVariables.expand(mount.getSubPathExpr(), environment)
                : mount.getSubPath();
        if (sub == null || sub.isEmpty()) {
            return volume;
        }
        var inside = volume.resolve(sub).normalize();
        if (!inside.startsWith(volume)) {
            throw new MissingDependency("subPath " + sub + " leaves its volume");
        }
        if (!Files.exists(inside)) {
            Files.createDirectories(inside);
        }
        return inside;
    }

    private Path path(String volume) {
        return folder.resolve(volume);
    }

    private static void link(Path link, Path target) throws IOException {
        if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target)) {
            return;
        }
        Folders.delete(link);
        Files.createSymbolicLink(link, target);
    }
}
