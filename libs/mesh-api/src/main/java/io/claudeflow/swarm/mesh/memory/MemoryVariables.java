package io.claudeflow.swarm.mesh.memory;

/** The environment variables and mounts of a memory gateway. */
public final class MemoryVariables {
    /** The prefix of the gateway's variables. */
    public static final String PREFIX = "MEMORY_";
    /** For a Hazelcast member: its limit for entries, in bytes. */
    public static final String ROOM = "MEMORY_ROOM";
    /** The number of Redis replicas that must have a write before it is acknowledged; default 0. */
    public static final String REPLICAS = "MEMORY_REPLICAS";
    /** The mounted Secret with the gateway's credentials: file {@link #PASSWORD}. An absolute mount path. */
    public static final String CREDENTIALS = "MEMORY_CREDENTIALS";
    /**
     * Files in mounted Secrets with the encryption keys: absolute mount paths, separated by commas, the Secret with the newest keys first.
     * Newer keys than a file are called {@code <file>-<number>} next to it; the highest number is the newest. Missing files may appear
     * later.
     */
    public static final String KEYS = "MEMORY_KEYS";
    /** Whether values are compressed by default. */
    public static final String COMPRESSION = "MEMORY_COMPRESSION";

    /** File of {@link #CREDENTIALS}: the gateway's password. */
    public static final String PASSWORD = "password";
    /** The eviction policy of the gateway's cache: LRU, the default, LFU, FIFO or TTL. */
    public static final String CACHE_POLICY = "MEMORY_CACHE_POLICY";

    /** The maximum number of requests per agent and second at one gateway; 0: no limit. */
    public static final String AGENT_RATE = "MEMORY_AGENT_RATE";

    /** The maximum number of bytes that each agent may store; 0, the default: no limit. */
    public static final String AGENT_QUOTA = "MEMORY_AGENT_QUOTA";

    /** The Redis data directory, an absolute mount path. When it is set, the gateway's program runs as the supervisor of a Redis copy. */
    public static final String DATA = "MEMORY_DATA";

    /** Where artifacts are kept in S3: {@code bucket/prefix}. Without it they are entries. */
    public static final String ARTIFACTS = "MEMORY_ARTIFACTS";
    /** The folder for the files of tasks, which all gateways share: an absolute mount path. With {@link #ARTIFACTS}, new files go to S3. */
    public static final String FOLDER = "MEMORY_FOLDER";
    /** The limit of {@link #FOLDER}, in bytes. */
    public static final String FOLDER_LIMIT = "MEMORY_FOLDER_LIMIT";
    /** Whether the backend has no volume, so that its entries end with its pods; default false. */
    public static final String VOLATILE = "MEMORY_VOLATILE";
    /** The maximum size of a value, in bytes. */
    public static final int MAX_VALUE_BYTES = 1 << 20;

    private MemoryVariables() {}
}
