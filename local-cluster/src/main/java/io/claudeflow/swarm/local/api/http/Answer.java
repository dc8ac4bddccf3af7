package io.claudeflow.swarm.local.api.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.local.api.rest.Call;
import java.util.List;

/** The answer to a request. */
sealed interface Answer {
    /** A JSON document; warnings are sent as headers. */
    record Document(int code, ObjectNode body, String contentType, List<String> warnings) implements Answer {
        static Document of(int code, ObjectNode body, List<String> warnings) {
            return new Document(code, body, "application/json", warnings);
        }
    }

    /** Plain text. */
    record Text(int code, String body) implements Answer {}

    /** Bytes of another content type. */
    record Bytes(String contentType, byte[] body) implements Answer {}

    /** A stream of events until either side ends it. */
    record Watch(Call call, Accepted form) implements Answer {}

    /** A container's log, from its node's kubelet. */
    record Log(Call call) implements Answer {}

    /** A connection to a container, through its node's kubelet. */
    record Connection(Call call) implements Answer {}

    /** Pods or nodes of metrics.k8s.io, from the kubelet. An empty value selects all. */
    record Usage(String resource, String namespace, String name, String selector) implements Answer {}
}
