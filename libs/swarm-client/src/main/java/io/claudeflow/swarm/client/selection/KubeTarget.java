package io.claudeflow.swarm.client.selection;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The API server that a command connects to.
 *
 * @param kubeconfigs files that are merged, at least one
 * @param unreachable message for when it does not answer
 * @param option the option that has selected it, with a leading blank; empty: none
 * @param variables the environment of the command, for proxies and credential plugins
 */
public record KubeTarget(List<Path> kubeconfigs, String unreachable, String option, Map<String, String> variables) {
    public KubeTarget {
        kubeconfigs = List.copyOf(kubeconfigs);
        variables = Map.copyOf(variables);
    }

    public KubeTarget(Path kubeconfig, String unreachable) {
        this(List.of(kubeconfig), unreachable, "", Map.of());
    }

    /**
     * Selects {@code --kubeconfig}; else the local swarm of {@code --swarm} or {@code --data-dir}; else the files of KUBECONFIG, like
     * kubectl; else the local swarm {@value DataDirectory#DEFAULT_NAME}. A swarm that has started by itself keeps running while this process lives.
     */
    public static KubeTarget choose(Caller caller, @Nullable Path kubeconfig, @Nullable String name,
            @Nullable Path directory) {
        localData(caller, kubeconfig, name, directory).map(Clients::new).ifPresent(Clients::join);
        var files = named(caller, kubeconfig, name, directory);
        return files.isEmpty()
                ? local(DataDirectory.of(caller, name, directory))
                : files(files, kubeconfig == null ? "KUBECONFIG" : "--kubeconfig", caller);
    }

    /** The directory of the local swarm that {@link #choose} selects, whether it runs or not; empty for any other cluster. */
    public static Optional<DataDirectory> localData(Caller caller, @Nullable Path kubeconfig,
            @Nullable String name, @Nullable Path directory) {
        var files = named(caller, kubeconfig, name, directory);
        return files.isEmpty()
                ? Optional.of(DataDirectory.of(caller, name, directory))
                : Optional.of(DataDirectory.of(caller, null, files.getFirst().resolveSibling("")))
                        .filter(data -> data.kubeconfig().equals(files.getFirst()) && Files.exists(data.log()));
    }

    private static List<Path> named(Caller caller, @Nullable Path kubeconfig, @Nullable String name,
            @Nullable Path directory) {
        if (kubeconfig != null) {
            return List.of(caller.resolve(kubeconfig));
        }
        var variable = caller.variable("KUBECONFIG");
        return variable == null || name != null || directory != null
                ? List.<Path>of()
                : Arrays.stream(variable.split(File.pathSeparator))
                        .filter(file -> !file.isEmpty())
                        .map(file -> caller.resolve(Path.of(file)))
                        .distinct()
                        .toList();
    }

    /** The local swarm in that directory, which must be running. */
    public static KubeTarget local(DataDirectory data) {
        var sentence = "no local swarm runs in " + data.path() + "; start it with: swarm up";
        if (!Files.exists(data.kubeconfig()) || RunRecord.running(data.runRecord()).isEmpty()) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, sentence);
        }
        return new KubeTarget(List.of(data.kubeconfig()), "the local swarm in " + data.path()
                + " does not answer; see 'swarm status' and " + data.log(), data.option(), Map.of());
    }

    /** Uses the files that exist. */
    private static KubeTarget files(List<Path> named, String from, Caller caller) {
        var there = named.stream().filter(Files::exists).toList();
        (there.isEmpty() ? named : there).stream()
                .filter(file -> !Files.isReadable(file))
                .findFirst()
                .ifPresent(file -> {
                    throw new SwarmException(ErrorCode.INVALID, from + " names " + file
                            + ", which cannot be read; name a kubeconfig, or leave it out to talk to the local swarm");
                });
        return new KubeTarget(there, "the API server of " + there.getFirst()
                + " does not answer; is it running? For a local swarm: swarm up",
                from.startsWith("--") ? " " + from + " " + Phrases.quoted(there.getFirst().toString()) : "",
                caller.variables());
    }

    /** The data directory of the local swarm that this kubeconfig belongs to; empty for any other cluster. */
    public Optional<DataDirectory> localSwarm() {
        return Optional.of(new DataDirectory(kubeconfigs.getFirst().resolveSibling(""), ""))
                .filter(data -> RunRecord.running(data.runRecord()).isPresent());
    }
}
