package io.claudeflow.swarm.mesh.memory;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The backends of the shared memory, with what operator, gateway and command line have to know of each. */
public enum MemoryBackend {
    /** 7.2 is the last release line under a BSD licence. */
    REDIS(6_379, Volume.OPTIONAL, true,
            new Server("OPERATOR_REDIS_IMAGE", "docker.io/library/redis", "7.2", "redis-server")),
    /** Its members run this project's own program. */
    HAZELCAST(5_702, Volume.NEVER, false,
            new Server("OPERATOR_MEMORY_MEMBER_IMAGE", "claudeflow/swarm-memory-member", null, null)),
    /** A member that restarts without its data is not let back into its cluster, so with copies it needs a volume. */
    ETCD(2_379, Volume.WITH_COPIES, false, new Server("OPERATOR_ETCD_IMAGE", "quay.io/coreos/etcd", "v3.6.17", "etcd"));

    /**
     * What runs a backend's servers.
     *
     * @param imageVariable the operator's environment variable that names another image
     * @param tag null: the version of this release
     * @param program what a local swarm starts instead of the image; null: a class of this project
     */
    public record Server(String imageVariable, String repository, @Nullable String tag, @Nullable String program) {}

    /** Whether its servers write to volumes. */
    public enum Volume {
        NEVER,
        OPTIONAL,
        WITH_COPIES
    }

    private final int port;
    private final Server server;
    private final Volume volume;
    private final boolean async;

    MemoryBackend(int port, Volume volume, boolean async, Server server) {
        this.port = port;
        this.server = server;
        this.volume = volume;
        this.async = async;
    }

    /** As specs and statuses name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The port on which its servers accept the gateway. */
    public int port() {
        return port;
    }

    /** The gateway's environment variable with {@code host:port} of each server, by ordinal and separated by commas. */
    public String variable() {
        return MemoryVariables.PREFIX + name();
    }

    public Server server() {
        return server;
    }

    public Volume volume() {
        return volume;
    }

    /** Whether it can acknowledge writes that no replica has yet. */
    public boolean async() {
        return async;
    }
}
