package io.claudeflow.swarm.local.api.resource;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.json.KubeJson;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The frozen surface of the embedded API, which surface.json lists: the kinds, query parameters and media types that it serves, and below
 * {@code beyond} what only a real Kubernetes serves. Any thread.
 */
public final class Surface {
    private static final JsonNode DATA = KubeJson.resource(Surface.class, "surface.json");

    /** A part of the surface, with what an error message calls its members. */
    public enum Part {
        /** Named {@code apps/v1/daemonsets}. */
        RESOURCES(""),
        /** Named {@code pods/attach}. The local kubelet does not serve them either. */
        SUBRESOURCES(""),
        /** Query parameters. */
        PARAMETERS("the query parameter "),
        /** Media types of answers. */
        ANSWERS("answers of type "),
        /** The first segment of paths that belong to no resource. */
        PATHS("the path ");

        private final String called;
        private final Set<String> beyond;

        Part(String called) {
            this.called = called;
            this.beyond = new HashSet<>(
                    KubeJson.strings(DATA.path("beyond").path(name().toLowerCase(Locale.ROOT))));
        }
    }

    private Surface() {}

    /** The built-in kinds, in the order of discovery. */
    static JsonNode kinds() {
        return DATA.path("kinds");
    }

    /** The WebSocket protocols of connections to containers. */
    public static List<String> sockets() {
        return KubeJson.strings(DATA.path("sockets"));
    }

    /** Whether kubectl reads objects of that resource everywhere, and expects 404 of a server without it. */
    public static boolean isProbed(String resource) {
        return KubeJson.strings(DATA.path("probed")).contains(resource);
    }

    /** The refusal of what only a real Kubernetes serves; empty for everything else. */
    public static Optional<ApiException> beyond(Part part, String name) {
        var or = part == Part.SUBRESOURCES ? "" : ", or start the local one with swarm up --api-server kube-apiserver";
        return part.beyond.contains(name)
                ? Optional.of(ApiException.notImplemented("the embedded API does not serve " + part.called + name
                        + ": use a real Kubernetes" + or))
                : Optional.empty();
    }
}
