package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretRef;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/** The memory that all agents share. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemorySpec(
        @JsonPropertyDescription("Storage backend: redis, hazelcast or etcd. Default redis.") //
        @Default("redis") @Nullable Backend type,
        @JsonPropertyDescription("Capacity for data, for example 2Gi. Default 1Gi.") //
        @Nullable Quantity size,
        @JsonPropertyDescription("Copies of each entry, 1 to 9. Default 1.") //
        @Min(1) @Max(9) @Nullable Integer replication,
        @JsonPropertyDescription("Whether a new memory on redis or etcd has volumes, so that its entries survive a restart."
                + " Default true.") //
        @Nullable Boolean persistence,
        @JsonPropertyDescription("Which entries the gateway's cache drops first; the backend never drops any."
                + " Default LRU.") //
        @Nullable CachePolicy cachePolicy,
        @JsonPropertyDescription("Whether values are compressed where it helps. Default false.") //
        @Nullable Boolean compression,
        @JsonPropertyDescription("How values are encrypted for entries that ask for it. Default: a key that the"
                + " operator makes.") //
        @Nullable EncryptionSpec encryption,
        @JsonPropertyDescription("External URL of the memory's HTTP API if you expose it, for example"
                + " https://memory.example.com; shown in status.endpoints.memory. Default: its Service.") //
        @Pattern("https?://[^\\s]+") @Nullable String exposeUrl,
        @JsonPropertyDescription("Requests per second that each agent may send to a gateway; further ones get HTTP 429. 0: no"
                + " limit. Default 2000.") //
        @Min(0) @Nullable Integer agentRate,
        @JsonPropertyDescription("Storage quota for each agent's entries, for example 64Mi; writes beyond it get HTTP 507."
                + " Default: no quota.") //
        @Nullable Quantity agentQuota,
        @JsonPropertyDescription("Whether a write is acknowledged at once (async) or when a majority has it (sync)."
                + " Default sync.") //
        @Nullable Durability durability,
        @JsonPropertyDescription("Size of each backend volume, for example 8Gi. Default 4 times size.") //
        @Nullable Quantity storage) {
    /** Where the entries are stored. */
    public enum Backend {
        REDIS,
        HAZELCAST,
        ETCD;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** Which entries are removed from the cache first. */
    public enum CachePolicy {
        LRU,
        LFU,
        FIFO,
        TTL
    }

    /** When a write is complete. */
    public enum Durability {
        ASYNC,
        SYNC;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** The encryption key. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EncryptionSpec(
            @JsonPropertyDescription("Secret with the encryption keys: key, then key-1, key-2…; the highest number encrypts, and all"
                    + " decrypt. Set keySecretRef.key to use another name than key.") //
            @Required SecretRef keySecretRef) {}
}
