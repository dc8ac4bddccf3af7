package io.claudeflow.swarm.client.service;

import static io.claudeflow.swarm.client.service.ServiceClient.NO_BODY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Client of the shared memory's HTTP API. Keys have the form {@code NAMESPACE/KEY}. */
public record MemoryClient(ServiceClient service) implements AutoCloseable {
    /** The most entries that one request reads. */
    public static final int MAX_BATCH = 64;
    private static final int CREATED = 201;
    private static final Map<String, String> CLAIM = Map.of(SpareUploads.CLAIM_HEADER, UUID.randomUUID().toString());
    /** Position from which a watch starts with the existing entries. */
    public static final String BEGINNING = "0";

    public byte[] get(String key) throws InterruptedException {
        return service.send("GET", path(key), Map.of(), NO_BODY).body();
    }

    /** Reads up to {@link #MAX_BATCH} entries of a namespace, and returns those that exist and are text by their keys. */
    public Map<String, String> texts(String namespace, List<String> keys) throws InterruptedException {
        var texts = new LinkedHashMap<String, String>();
        for (var entry : entries(namespace, keys)) {
            if (entry.has("text")) {
                texts.put(entry.path("key").asText(), entry.path("text").asText());
            }
        }
        return texts;
    }

    /** Reads up to {@link #MAX_BATCH} entries by their whole keys, and returns the values of those that exist in the namespace. */
    public Map<String, byte[]> values(String namespace, List<String> keys) throws InterruptedException {
        var prefix = namespace + "/";
        var values = new HashMap<String, byte[]>();
        for (var entry : entries(namespace,
                keys.stream()
                        .filter(key -> key.startsWith(prefix))
                        .map(key -> key.substring(prefix.length()))
                        .distinct()
                        .toList())) {
            values.put(prefix + entry.path("key").asText(), value(entry));
        }
        return values;
    }

    /** A value of the type JSON may lose its white space. */
    private static byte[] value(JsonNode entry) {
        if (entry.has("text")) {
            return entry.path("text").asText().getBytes(StandardCharsets.UTF_8);
        }
        return entry.has("base64")
                ? Base64.getDecoder().decode(entry.path("base64").asText())
                : Json.bytes(entry.path("value"));
    }

    /** Reads up to {@link #MAX_BATCH} entries of a namespace, and returns those that exist, with their values. */
    public List<ObjectNode> entries(String namespace, List<String> keys) throws InterruptedException {
        var request = JsonNodeFactory.instance.objectNode();
        keys.forEach(request.putArray("get")::add);
        return batch(namespace, request).path("entries").valueStream().map(ObjectNode.class::cast).toList();
    }

    /** Writes up to {@link #MAX_BATCH} entries, which are given by their keys as in a batch. */
    public void putAll(String namespace, ObjectNode entries) throws InterruptedException {
        var _ = batch(namespace, JsonNodeFactory.instance.objectNode().set("put", entries));
    }

    private JsonNode batch(String namespace, ObjectNode request) throws InterruptedException {
        return json(service
                .send("POST", path(namespace) + "/batch", Map.of("Content-Type", "application/json"),
                        Json.bytes(request))
                .body());
    }

    /** The namespaces that have entries.  */
    public List<String> namespaces() throws InterruptedException {
        var names = new ArrayList<String>();
        for (int known = -1; names.size() > known;) {
            known = names.size();
            var query = KubeApi.query(names.isEmpty() ? Map.of() : Map.of("after", names.getLast()));
            service.get("/v1/namespaces" + query)
                    .path("namespaces")
                    .forEach(name -> names.add(name.asText()));
        }
        return names;
    }

    /** A client for the findings, which is closed with this one. */
    public KnowledgeClient knowledge() {
        return new KnowledgeClient(service);
    }

    /**
     * Writes a value.
     *
     * @param said metadata of the value, as headers
     * @return whether the entry is new
     */
    public boolean put(String key, byte[] value, Map<String, String> said) throws InterruptedException {
        return service.send("PUT", path(key), said, value).status() == CREATED;
    }

    public void delete(String key) throws InterruptedException {
        service.send("DELETE", path(key), Map.of(), NO_BODY);
    }

    /**
     * Reads every entry of a namespace, sorted by key and without its value.
     *
     * @param query filters
     */
    public void list(String namespace, Map<String, String> query, Consumer<JsonNode> each)
            throws InterruptedException {
        var page = new HashMap<>(query);
        do {
            var answer = service.get(path(namespace) + KubeApi.query(page));
            answer.path("entries").forEach(each);
            page.put("cursor", answer.path("cursor").asText());
        } while (!page.get("cursor").isEmpty());
    }

    /**
     * A change of an entry.
     *
     * @param kind {@code written}, {@code deleted} or {@code expired}; {@link #RESYNC}: all existing entries follow as written
     * @param entry as in lists; empty for {@link #RESYNC}
     */
    public record Event(String kind, JsonNode entry) {
        public static final String RESYNC = "resync";
    }

    /**
     * Watches a namespace until the connection ends or {@code each} returns false.
     *
     * @param last the previous return value, or {@link #BEGINNING}
     * @param each returns whether to continue
     * @return position from which to continue
     */
    public String watch(String namespace, Map<String, String> query, String last, Predicate<Event> each)
            throws InterruptedException {
        var watch = new LinkedHashMap<>(query);
        watch.put("watch", "");
        var reader = new EventReader(last, (kind, entry) -> each.test(new Event(kind, entry)));
        var _ = reader.read(service, path(namespace) + KubeApi.query(watch));
        return reader.last();
    }

    private static JsonNode json(byte[] text) {
        return ServiceClient.json("the memory", text);
    }

    private static String path(String key) {
        return Arrays.stream(key.split("/", -1))
                .map(PercentEncoding::of)
                .collect(Collectors.joining("/", "/v1/memory/", ""));
    }

    @Override
    public void close() {
        service.close();
    }

    /** The archives with the artifacts of a task, or with its changes and, if asked for, those of the candidates that have lost. */
    public List<StoredArchive> archives(String taskUid, boolean changes, boolean outvoted) throws InterruptedException {
        return json(artifact(StoredArchive.PATH + "/" + PercentEncoding.of(taskUid)
                + (changes ? "?changes=true" + (outvoted ? "&outvoted=true" : "") : "")))
                .path("archives")
                .valueStream()
                .map(one -> new StoredArchive(one.path("step").asText(), one.path("attempt").asInt(),
                        one.path("parts").asInt(), one.path("bytes").asLong(), one.path("digest").textValue(),
                        one.path("label").textValue()))
                .toList();
    }

    /** Reads a part of an archive, or a pin. Throws FileNotFoundException if it does not exist. */
    public byte[] part(String path) throws IOException {
        try {
            return artifact(path);
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                throw new FileNotFoundException(e.getMessage());
            }
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** The room for the files of tasks. */
    public FileSpace fileSpace() throws InterruptedException {
        var space = service.get(StoredArchive.UPLOADS);
        return new FileSpace(space.path("store").asText(), space.path("usedBytes").asLong(),
                space.path("limitBytes").asLong(), space.path("roomBytes").asLong(),
                space.path("maxUploadBytes").asLong());
    }

    /** Whether the swarm has an upload. It then stays for the task that this process is about to create, as one does that it stores. */
    public boolean claim(String upload) throws InterruptedException {
        try {
            service.send("GET", StoredArchive.UPLOADS + "/" + upload, CLAIM, NO_BODY);
            return true;
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                return false;
            }
            throw e;
        }
    }

    public void putPart(String path, byte[] content) throws InterruptedException {
        service.send("PUT", path, CLAIM, content);
    }

    private byte[] artifact(String path) throws InterruptedException {
        return service.send("GET", path, Map.of(SpareUploads.CLAIM_HEADER, SpareUploads.NO_CLAIM), NO_BODY).body();
    }
}
