package io.claudeflow.swarm.local.api.http;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The parsed path of a resource request, below /api or /apis.
 *
 * @param group       empty for the core group
 * @param namespace   empty when the path has none
 * @param name        empty for a collection
 * @param subresource empty for the object itself; may contain slashes
 */
record RequestPath(String group, String version, String namespace, String plural, String name, String subresource) {
    /** After a namespace's name, these are subresources of the namespace, not resources in it. */
    private static final List<String> OF_NAMESPACES = List.of("status", "finalize");

    /** Group and version in the format of an object's apiVersion. */
    String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** Parses a path; empty when it is not the path of a resource. */
    static Optional<RequestPath> parse(String path) {
        var segments = new ArrayDeque<String>();
        for (var segment : path.split("/")) {
            if (!segment.isEmpty()) {
                segments.add(Request.decoded(segment));
            }
        }
        var root = next(segments);
        if (!root.equals("api") && !root.equals("apis")) {
            return Optional.empty();
        }
        var group = root.equals("api") ? "" : next(segments);
        var version = next(segments);
        var plural = next(segments);
        var namespace = "";
        if (plural.equals("namespaces") && segments.size() >= 2) {
            var name = next(segments);
            var below = next(segments);
            if (OF_NAMESPACES.contains(below) && segments.isEmpty()) {
                return Optional.of(new RequestPath(group, version, "", plural, name, below));
            }
            namespace = name;
            plural = below;
        }
        var name = next(segments);
        var subresource = String.join("/", segments);
        return plural.isEmpty()
                ? Optional.empty()
                : Optional.of(new RequestPath(group, version, namespace, plural, name, subresource));
    }

    private static String next(ArrayDeque<String> segments) {
        var segment = segments.poll();
        return segment == null ? "" : segment;
    }
}
