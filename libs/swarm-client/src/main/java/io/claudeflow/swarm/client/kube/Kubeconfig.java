package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.SocketExtension;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** kubectl's configuration: several files are merged, and the first one that sets a value wins. */
final class Kubeconfig {
    private static final List<String> LISTS = List.of("clusters", "users", "contexts");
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
        entry("clusters", context.path("cluster").asText(), "cluster");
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

    /** The failure for a field that cannot be used. */
    SwarmException invalid(String why) {
        return new SwarmException(ErrorCode.INVALID,
                String.join(File.pathSeparator, files.stream().map(Path::toString).toList())
                        + " " + unusable(why).getMessage());
    }

    List<Path> files() {
        return files;
    }

    /** URL of the API server, ending with a slash. Without a scheme, it has TLS if the kubeconfig has settings for that. */
    String server() {
        var server = text(cluster(), "server");
        if (!server.contains("://")) {
            boolean tls = cluster().path("insecure-skip-tls-verify").asBoolean()
                    || Stream.of("", "-data")
                            .anyMatch(form -> has(cluster(), "certificate-authority" + form)
                                    || has(account(), "client-certificate" + form));
            server = (tls ? "https://" : "http://") + server;
        }
        return server.endsWith("/") ? server : server + "/";
    }

    URI url() {
        try {
            var url = new URI(server()).parseServerAuthority();
            if (url.getHost() == null || !List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
                throw invalid("server has to be https://HOST:PORT");
            }
            return url;
        } catch (URISyntaxException e) {
            throw invalid("server has to be https://HOST:PORT: " + e.getMessage());
        }
    }

    boolean secure() {
        return server().startsWith("https://");
    }

    JsonNode cluster() {
        return entry("clusters", context.path("cluster").asText(), "cluster");
    }

    /** The settings of the context's user. As for kubectl, a user that is not defined is anonymous. */
    JsonNode account() {
        return find(all.path("users"), user()).orElse(MissingNode.getInstance()).path("user");
    }

    String user() {
        return context.path("user").asText("");
    }

    String namespace() {
        var namespace = context.path("namespace").asText("");
        return namespace.isBlank() ? "default" : namespace;
    }

    /** The cluster's extension of that name. */
    Optional<JsonNode> extension(String name) {
        return find(cluster().path("extensions"), name).map(entry -> entry.get("extension"));
    }

    /** Connection through the Unix socket that a local swarm offers on its own machine, unless the kubeconfig asks for more. */
    Optional<Transport> socket() {
        var token = text(account(), "token");
        if (token.isEmpty() || !impersonation().isEmpty() || has(account(), "tokenFile")
                || has(cluster(), "proxy-url")) {
            return Optional.empty();
        }
        return extension(SocketExtension.NAME)
                .map(extension -> Path.of(extension.path("path").asText()))
                .filter(Files::exists)
                .map(file -> new UnixSocketTransport(file, token));
    }

    /** The headers with which the user acts as another one. */
    List<Map.Entry<String, String>> impersonation() {
        var user = account();
        var headers = new ArrayList<Map.Entry<String, String>>();
        if (has(user, "as-uid")) {
            headers.add(Map.entry("Impersonate-Uid", text(user, "as-uid")));
        }
        if (user.path("as-groups").isTextual()) {
            throw invalid("as-groups has to be a list");
        }
        user.path("as-groups").forEach(group -> headers.add(Map.entry("Impersonate-Group", group.asText())));
        for (var extra : user.path("as-user-extra").properties()) {
            var name = "Impersonate-Extra-" + PercentEncoding.of(extra.getKey());
            extra.getValue().forEach(value -> headers.add(Map.entry(name, value.asText())));
        }
        if (has(user, "as")) {
            headers.addFirst(Map.entry("Impersonate-User", text(user, "as")));
        } else if (!headers.isEmpty()) {
            throw invalid("as-uid, as-groups and as-user-extra need a user in the field 'as'");
        }
        return headers;
    }

    /** The text in the file that the field names, or in the field with the suffix {@code -data}; empty: neither is set. */
    String pem(JsonNode settings, String field) {
        var data = field + "-data";
        if (!has(settings, data)) {
            return has(settings, field) ? file(settings, field) : "";
        }
        if (has(settings, field)) {
            throw invalid("it has both " + field + " and " + data + "; remove one");
        }
        try {
            return new String(Base64.getDecoder().decode(text(settings, data).replaceAll("\\s", "")),
                    StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid(data + " is not Base64");
        }
    }

    /** The text in the file that the field names. */
    String file(JsonNode settings, String field) {
        try {
            return new String(Files.readAllBytes(Path.of(text(settings, field))), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw invalid(field + " names " + text(settings, field) + ", which cannot be read");
        }
    }

    static String text(JsonNode settings, String field) {
        return settings.path(field).asText("");
    }

    static boolean has(JsonNode settings, String field) {
        return !text(settings, field).isEmpty();
    }
}
