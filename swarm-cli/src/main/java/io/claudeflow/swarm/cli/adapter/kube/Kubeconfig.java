package io.claudeflow.swarm.cli.adapter.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.adapter.yaml.ManifestReader;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** kubectl's configuration: several files are merged, and the first one that sets a value wins. */
final class Kubeconfig {
    private static final List<String> LISTS = List.of("clusters", "users", "contexts");
    private static final int CONNECT_MILLIS = 10_000;
    /** Fields with paths, which are relative to the folder of their file. */
    private static final List<String> PATHS = List.of("certificate-authority", "client-certificate", "client-key",
            "tokenFile");

    private final List<Path> files;
    private final ObjectNode all;
    private final JsonNode context;

    private Kubeconfig(List<Path> files, ObjectNode all) {
        this.files = files;
        this.all = all;
        var current = all.path("current-context").asText("");
        if (current.isEmpty()) {
            throw unusable("it has no current-context; choose one: kubectl config use-context NAME");
        }
        this.context = entry("contexts", current, "context");
    }

    /** Throws Invalid with the name of the file. */
    static Kubeconfig read(List<Path> files) {
        var all = JsonNodeFactory.instance.objectNode();
        for (var file : files) {
            if (one(file) instanceof ObjectNode config) {
                absolute(config, file);
                add(all, config);
            }
        }
        try {
            return new Kubeconfig(files, all);
        } catch (SwarmException e) {
            throw new SwarmException(e.code(), files.getFirst() + " " + e.getMessage(), e);
        }
    }

    private static JsonNode one(Path file) {
        try {
            return ManifestReader.document(file.toString(), Files.readString(file));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static void absolute(ObjectNode config, Path file) {
        for (var list : LISTS) {
            for (var entry : config.path(list)) {
                entry.forEach(part -> PATHS.forEach(name -> absolute(part, name, file)));
                var plugin = entry.path("user").path("exec");
                if (plugin.path("command").asText().contains("/")) {
                    absolute(plugin, "command", file);
                }
            }
        }
    }

    private static void absolute(JsonNode settings, String name, Path file) {
        if (settings instanceof ObjectNode some && !some.path(name).asText("").isEmpty()) {
            some.put(name, file.toAbsolutePath().resolveSibling(some.path(name).asText()).toString());
        }
    }

    private static void add(ObjectNode all, ObjectNode more) {
        more.properties().forEach(field -> {
            var name = field.getKey();
            if (LISTS.contains(name)) {
                var known = all.withArray(name);
                for (var entry : field.getValue()) {
                    if (find(known, entry.path("name").asText()).isEmpty()) {
                        known.add(entry);
                    }
                }
            } else if (all.path(name).asText("").isEmpty()) {
                all.set(name, field.getValue());
            }
        });
    }

    private static Optional<JsonNode> find(JsonNode list, String name) {
        for (var entry : list) {
            if (entry.path("name").asText().equals(name)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    private JsonNode entry(String list, String name, String part) {
        return find(all.path(list), name).map(entry -> entry.path(part))
                .orElseThrow(() -> unusable("its " + part + " '" + name + "' is not there"));
    }

    private static SwarmException unusable(String why) {
        return new SwarmException(ErrorCode.INVALID, "is not a kubeconfig that can be used: " + why);
    }

    /** URL of the API server, ending with a slash. */
    String server() {
        var server = cluster().path("server").asText();
        return server.endsWith("/") ? server : server + "/";
    }

    private JsonNode cluster() {
        return entry("clusters", context.path("cluster").asText(), "cluster");
    }

    String user() {
        return context.path("user").asText("");
    }

    String namespace() {
        var namespace = context.path("namespace").asText("");
        return namespace.isBlank() ? "default" : namespace;
    }

    /** Connection through the Unix socket that a local swarm offers on its own machine. */
    Optional<Transport> socket() {
        var token = entry("users", context.path("user").asText(), "user").path("token").asText("");
        return find(cluster().path("extensions"), io.claudeflow.swarm.local.pki.Kubeconfig.EXTENSION)
                .map(entry -> Path.of(entry.path("extension").path("path").asText()))
                .filter(file -> !token.isEmpty() && Files.exists(file))
                .map(file -> new UnixSocketTransport(file, token));
    }

    /**
     * Configuration for fabric8's client, which also supports plugins. A single file is read by the client itself, because it may write a
     * renewed token back.
     */
    Config client() {
        var config = files.size() == 1
                ? Config.fromKubeconfig(files.getFirst().toFile())
                : Config.fromKubeconfig(all.toString());
        config.setRequestRetryBackoffLimit(0);
        config.setConnectionTimeout(CONNECT_MILLIS);
        config.setNoProxy(new String[]{"127.0.0.1", "localhost", "::1"});
        return config;
    }
}
