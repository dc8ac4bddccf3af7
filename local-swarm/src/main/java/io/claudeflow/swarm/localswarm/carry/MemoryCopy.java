package io.claudeflow.swarm.localswarm.carry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.service.KnowledgeClient;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.TaskData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Copies what one shared memory has and another lacks. It replaces nothing, so it may be repeated. Blocks. */
record MemoryCopy(MemoryClient from, MemoryClient to, Listener listener) {
    private static final String FINDINGS = "swarm.knowledge";
    /** As stored, which may be compressed. */
    private static final int BATCH_BYTES = MemoryVariables.MAX_VALUE_BYTES / 8;
    private static final int BATCH_OVERHEAD = 64;
    private static final int PROGRESS_STEP = 10_000;

    /** Copies a namespace of JSON or text that the swarm has written, many entries at a time. Returns their number. */
    int generated(String namespace) throws InterruptedException {
        var missing = missing(namespace);
        for (int at = 0; at < missing.size();) {
            var keys = new ArrayList<String>();
            for (long bytes = 0; at < missing.size() && keys.size() < MemoryClient.MAX_BATCH && bytes < BATCH_BYTES;) {
                bytes += missing.get(at).bytes();
                keys.add(missing.get(at).key());
                if (++at % PROGRESS_STEP == 0) {
                    listener.say("Carrying over " + namespace + ": " + at + " of " + missing.size());
                }
            }
            write(namespace, from.entries(namespace, keys));
        }
        return missing.size();
    }

    private void write(String namespace, List<ObjectNode> entries) throws InterruptedException {
        var puts = JsonNodeFactory.instance.objectNode();
        for (var entry : entries) {
            puts.set(entry.path("key").asText(),
                    entry.deepCopy()
                            .retain("value", "text", "base64", "contentType", "type", "sharedWith", "priority",
                                    "compression", "encryption")
                            .put("ttl", secondsLeft(entry)));
        }
        if (Json.bytes(puts).length > MemoryVariables.MAX_VALUE_BYTES - BATCH_OVERHEAD
                || !writeAtOnce(namespace, puts)) {
            for (var entry : entries) {
                copy(namespace, entry);
            }
        }
    }

    /** Returns false for Hazelcast, which changes only one entry at a time. */
    private boolean writeAtOnce(String namespace, ObjectNode puts) throws InterruptedException {
        try {
            to.putAll(namespace, puts);
            return true;
        } catch (SwarmException e) {
            if (e.code().name().equals("NotSupportedByBackend")) {
                return false;
            }
            throw e;
        }
    }

    /** Copies the entries that people and scripts have written, byte for byte. Returns their number. */
    int ownEntries() throws InterruptedException {
        int count = 0;
        for (var namespace : from.namespaces()) {
            if (namespace.startsWith("swarm.") || namespace.equals(AgentVariables.RESULTS)
                    || namespace.equals(TaskData.CONVERSATIONS)) {
                continue;
            }
            for (var missing : missing(namespace)) {
                for (var entry : from.entries(namespace, List.of(missing.key()))) {
                    copy(namespace, entry);
                    count++;
                }
            }
        }
        return count;
    }

    private void copy(String namespace, JsonNode entry) throws InterruptedException {
        var key = namespace + "/" + entry.path("key").asText();
        var headers = new HashMap<>(Map.of("Content-Type", entry.path("contentType").asText(), "Swarm-Ttl",
                secondsLeft(entry), "Swarm-Priority", entry.path("priority").asText("50"), "Swarm-Encryption",
                entry.path("encryption").asText("false")));
        Map.of("type", "Swarm-Type", "tags", "Swarm-Tags", "sharedWith", "Swarm-Shared-With")
                .forEach((field, header) -> {
                    var value = entry.path(field);
                    if (!value.isMissingNode()) {
                        headers.put(header, "UTF-8''" + PercentEncoding.of(value.isArray()
                                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                                : value.asText()));
                    }
                });
        // The copy belongs to the user, so the agent that takes the place of its author needs the right to write it.
        if (entry.path("owner").asText().startsWith("agent/")) {
            headers.putIfAbsent("Swarm-Shared-With", "*");
        }
        var _ = to.put(key, from.get(key), headers);
    }

    /** Reports the claims and the confirmed findings anew, in the name of the user. Returns their number. */
    int findings(KnowledgeClient source, KnowledgeClient target) throws InterruptedException {
        int count = 0;
        for (var missing : missing(FINDINGS)) {
            try {
                var status = source.get(missing.key()).path("status").asText();
                if ((status.equals("claim") || status.equals("confirmed")) && ServiceClient.json("the memory",
                        from.get(FINDINGS + "/" + missing.key())) instanceof ObjectNode stored) {
                    var added = target.add(stored.retain("text", "failure", "script", "task").removeNulls());
                    if (status.equals("confirmed")) {
                        var _ = target.review(added.path("id").asText(), "confirm",
                                "It was confirmed in the earlier swarm.");
                    }
                    count++;
                }
            } catch (SwarmException e) {
                if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                    throw e;
                }
            }
        }
        return count;
    }

    private record Missing(String key, long bytes) {}

    /** An entry of a SwarmMemory is written by the operator, wherever its resource says. */
    private List<Missing> missing(String namespace) throws InterruptedException {
        var page = Map.of("limit", "1000");
        var present = new HashSet<String>();
        to.list(namespace, page, entry -> present.add(entry.path("key").asText()));
        var missing = new ArrayList<Missing>();
        from.list(namespace, page, entry -> {
            var key = entry.path("key").asText();
            if (!present.contains(key) && !entry.path("owner").asText().startsWith("swarmmemory/")) {
                missing.add(new Missing(key, entry.path("storedSize").asLong()));
            }
        });
        return missing;
    }

    /** Zero means for ever. */
    private static String secondsLeft(JsonNode entry) {
        return Long.toString(entry.has("expires")
                ? Math.max(1,
                        Duration.between(Instant.now(), Instant.parse(entry.path("expires").asText())).toSeconds())
                : 0);
    }
}
