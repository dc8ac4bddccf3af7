package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.OtlpTracer;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import io.claudeflow.swarm.memory.adapter.redis.SupervisorConfig;
import io.claudeflow.swarm.memory.cache.CachePolicy;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A gateway's configuration, from its pod's environment and mounts.
 *
 * @param cluster    the SwarmCluster's name
 * @param clusterUid its UID
 * @param host       the pod's address, to which every port is bound
 * @param keys       files with the encryption keys, as in MEMORY_KEYS
 * @param cache      the eviction policy of the gateway's cache
 * @param agentRate  the maximum number of requests per agent and second; 0: no limit
 * @param agentQuota the maximum number of bytes per agent; 0: no limit
 * @param certificates of the pod
 * @param tracer     records the spans of requests that belong to a trace
 * @param compressed whether values are compressed by default
 * @param s3 keeps artifacts; null: the memory does
 * @param artifacts their folder there, {@code bucket/prefix}
 * @param folder keeps artifacts unless S3 does; null: there is none
 * @param folderLimit in bytes
 * @param persistent whether the backend has volumes
 */
public record MemoryConfig(String namespace, String cluster, String clusterUid, String host, int monitoringPort,
        StoreConfig store,
        List<Path> keys, boolean compressed, CachePolicy cache, int agentRate,
        long agentQuota, Certificates certificates, Tracer tracer, @Nullable S3Storage s3, String artifacts,
        @Nullable Path folder, long folderLimit, boolean persistent) {
    /** The timeout of a call to the backend. Answers take milliseconds normally. */
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int MAX_REPLICAS = 100;
    /** No script sends so many requests in normal use, and a gateway can serve ten times as many. */
    private static final int AGENT_RATE = 2_000;

    /**
     * Reads variables and mounted files.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException naming every problem at once
     */
    public static MemoryConfig from(Environment environment) {
        var settings = Settings.of(environment.variables(), MemoryVariables.PREFIX);
        var config = new MemoryConfig(settings.text(MeshVariables.POD_NAMESPACE, ""),
                settings.text(MeshVariables.CLUSTER), settings.text(MeshVariables.CLUSTER_UID),
                settings.text(MeshVariables.POD_IP),
                settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING), store(settings, environment),
                settings.optional(MemoryVariables.KEYS, List.of(),
                        mounts -> Arrays.stream(mounts.split(",")).map(environment::path).toList()),
                settings.flag(MemoryVariables.COMPRESSION, false),
                settings.optional(MemoryVariables.CACHE_POLICY, CachePolicy.LRU, CachePolicy::valueOf),
                settings.number(MemoryVariables.AGENT_RATE, AGENT_RATE, 0, Integer.MAX_VALUE),
                settings.optional(MemoryVariables.AGENT_QUOTA, 0L, Long::parseLong),
                Certificates.from(settings, environment), OtlpTracer.from(settings, "swarm-memory"),
                S3Storage.from(settings, environment, MemoryVariables.PREFIX, "spec.artifacts.storage"),
                settings.text(MemoryVariables.ARTIFACTS, ""),
                settings.optional(MemoryVariables.FOLDER, Optional.<Path>empty(),
                        mount -> Optional.of(environment.path(mount))).orElse(null),
                settings.optional(MemoryVariables.FOLDER_LIMIT, Long.MAX_VALUE, Long::parseLong),
                !settings.flag(MemoryVariables.VOLATILE, false));
        settings.check();
        return config;
    }

    private static StoreConfig store(Settings settings, Environment environment) {
        var addresses = new EnumMap<MemoryBackend, String>(MemoryBackend.class);
        for (var backend : MemoryBackend.values()) {
            var address = settings.text(backend.variable(), "");
            if (!address.isEmpty()) {
                addresses.put(backend, address);
            }
        }
        if (addresses.size() != 1) {
            settings.problem("exactly one has to be set of "
                    + Stream.of(MemoryBackend.values()).map(MemoryBackend::variable).collect(Collectors.joining(", ")));
        }
        var password = settings.required(MemoryVariables.CREDENTIALS, "",
                mount -> environment.text(mount, MemoryVariables.PASSWORD));
        var backend = addresses.keySet().stream().findFirst().orElse(MemoryBackend.REDIS);
        return new StoreConfig(backend, addresses.getOrDefault(backend, ""),
                settings.number(MemoryVariables.REPLICAS, 0, 0, MAX_REPLICAS), password, DEADLINE,
                TimeoutScale.from(settings));
    }

    /**
     * Reads the environment of the supervisor of one Redis copy.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException naming every problem at once
     */
    static SupervisorConfig supervisor(Environment environment) {
        var settings = Settings.of(environment.variables(), MemoryVariables.PREFIX);
        var config = new SupervisorConfig(settings.text(MeshVariables.CLUSTER_UID),
                settings.text(MeshVariables.POD_NAME), settings.text(MeshVariables.POD_IP),
                settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING),
                List.of(settings.text(MemoryBackend.REDIS.variable()).split(",")),
                settings.required(MemoryVariables.DATA, Path.of(""), environment::path),
                settings.required(MemoryVariables.CREDENTIALS, "",
                        mount -> environment.text(mount, MemoryVariables.PASSWORD)),
                TimeoutScale.from(settings));
        settings.check();
        return config;
    }
}
