package io.claudeflow.swarm.memory.adapter.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Condition.Versions;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and deletes several entries of a namespace in one request.
 *
 * @param get    keys of entries to read
 * @param put    entries to write, by key
 * @param delete keys of entries to delete
 */
record Batch(List<String> get, Map<String, Put> put, List<String> delete) {
    /** Limit for the entries in one batch, because etcd accepts no more in one transaction. */
    static final int MAX_ENTRIES = 64;

    private static final ObjectReader READER = Json.MAPPER.readerFor(Batch.class)
            .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /**
     * An entry to write, with exactly one of value, text and base64.
     *
     * @param ttl     seconds or a duration
     * @param version that the entry must have; 0: it must not exist; null: any
     */
    record Put(@JsonDeserialize(using = JsonText.class) @Nullable JsonNode value, @Nullable String text,
            byte @Nullable [] base64, @Nullable String contentType,
            @Nullable String type, @Nullable String ttl, @Nullable List<String> tags,
            @Nullable List<String> sharedWith, @Nullable Integer priority, @Nullable Boolean compression,
            @Nullable Boolean encryption, @Nullable String version) {
        private Change change(String key) {
            if (Stream.of(value, text, base64).filter(Objects::nonNull).count() != 1) {
                throw new SwarmException(ErrorCode.INVALID, "put." + key + ": one of value, text and base64 is needed");
            }
            var bytes = bytes();
            var sent = new Value(ContentType.of(contentType, bytes), bytes);
            return new Change(_ -> sent, type, EntryHeaders.ttl(ttl), tags, sharedWith, priority, compression,
                    encryption);
        }

        private byte[] bytes() {
            if (base64 != null) {
                return base64;
            }
            return value == null ? String.valueOf(text).getBytes(StandardCharsets.UTF_8) : JsonText.bytes(value);
        }

        private Condition condition() {
            if (version == null) {
                return Condition.NONE;
            }
            return version.equals("0")
                    ? new Condition(null, new Versions(true, Set.of()))
                    : new Condition(new Versions(false, Set.of(version)), null);
        }
    }

    /**
     * The response.
     *
     * @param entries those that were read and exist
     * @param written versions of those that were written, by key
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Answer(Map<String, EntryJson> entries, Map<String, String> written) {}

    Batch {
        get = distinct(get);
        put = Objects.requireNonNullElse(put, Map.of());
        delete = distinct(delete);
        if (Stream.of(get, delete, put.values()).flatMap(Collection::stream).anyMatch(Objects::isNull)) {
            throw new SwarmException(ErrorCode.INVALID, "a key or an entry must not be null");
        }
        int entries = get.size() + put.size() + delete.size();
        if (entries > MAX_ENTRIES) {
            throw new SwarmException(ErrorCode.INVALID, entries + " entries are too many; allowed are " + MAX_ENTRIES);
        }
        delete.stream().filter(put::containsKey).findFirst().ifPresent(key -> {
            throw new SwarmException(ErrorCode.INVALID, "delete: '" + key + "' is also to be written");
        });
    }

    private static List<String> distinct(@Nullable List<String> keys) {
        return keys == null ? List.of() : keys.stream().distinct().toList();
    }

    /** Reads a request body. Throws Invalid. */
    static Batch read(byte[] body) {
        try {
            var batch = READER.<@Nullable Batch>readValue(body);
            if (batch == null) {
                throw new SwarmException(ErrorCode.INVALID, "the batch is empty");
            }
            return batch;
        } catch (JsonProcessingException e) {
            throw e.getCause() instanceof SwarmException known
                    ? known
                    : new SwarmException(ErrorCode.INVALID, "the batch cannot be read: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<EntryId> reads(String namespace) {
        return get.stream().map(key -> new EntryId(namespace, key)).toList();
    }

    List<Operation> operations(String namespace) {
        var operations = new ArrayList<Operation>();
        put.forEach((key, entry) -> operations
                .add(new Operation(new EntryId(namespace, key), entry.change(key), entry.condition())));
        delete.forEach(key -> operations.add(new Operation(new EntryId(namespace, key), null, Condition.NONE)));
        return operations;
    }
}
