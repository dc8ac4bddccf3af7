package io.claudeflow.swarm.local.api.http;

import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.resource.Surface;
import java.util.Locale;
import java.util.Optional;

/** The requested representation of objects. */
enum Accepted {
    OBJECTS,
    TABLE,
    METADATA;

    /**
     * Parses an Accept header; returns the first supported representation.
     *
     * @throws ApiException when there is none: 501 if a real Kubernetes has one, else 406
     */
    static Accepted of(String header) {
        if (header.isBlank()) {
            return OBJECTS;
        }
        var beyond = Optional.<ApiException>empty();
        for (var range : header.split(",")) {
            var type = range.replace(" ", "").toLowerCase(Locale.ROOT);
            boolean json = type.startsWith("application/json") || type.startsWith("*/*")
                    || type.startsWith("application/*");
            if (!json) {
                beyond = beyond.or(() -> Surface.beyond(Surface.Part.ANSWERS, type.split(";", 2)[0]));
                continue;
            }
            if (type.contains("as=table")) {
                return TABLE;
            }
            if (type.contains("as=partialobjectmetadata")) {
                return METADATA;
            }
            if (!type.contains("as=")) {
                return OBJECTS;
            }
        }
        throw beyond.orElseGet(() -> ApiException.notAcceptable("only the following media types are accepted:"
                + " application/json, application/json;as=Table;v=v1;g=meta.k8s.io,"
                + " application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io"));
    }
}
