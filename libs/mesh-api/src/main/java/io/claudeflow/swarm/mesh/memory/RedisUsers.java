package io.claudeflow.swarm.mesh.memory;

import java.util.List;

/** The users of the memory's Redis. Only the gateway can access entries; unauthenticated clients can only run PING. */
public final class RedisUsers {
    public static final String GATEWAY = "gateway";
    /** For replicas that connect to their primary. */
    public static final String REPLICA = "replica";
    /** For the supervisor of each Redis copy, which controls its replication. */
    public static final String SUPERVISOR = "supervisor";
    /** The supervisor's user in pods of an older release, until they are replaced. */
    public static final String SENTINEL = "sentinel";

    /**
     * The ACL command that allows PING to unauthenticated clients, for use once Redis has loaded its entries. Until then the default user
     * is disabled but has all permissions, because Redis 7.0 to 8.2 replays transactions from its append-only file as this user, and skips
     * commands that it may not run.
     */
    public static final List<String> ANYBODY = List.of("SETUSER", "default", "on", "nopass", "resetkeys",
            "resetchannels", "-@all", "+ping");

    private static final String COMMANDS = "+get +getrange +set +del +incr +zadd +zrem +zrangebylex +zrangebyscore"
            + " +xadd +xrange +xread +info +bgrewriteaof";
    private static final String SUPERVISION = "+ping +info +slaveof +client|kill +acl|setuser";
    private static final String WATCHING = "+ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite"
            + " +client|setname +client|kill +script|kill";

    private RedisUsers() {}

    /**
     * The content of an {@code aclfile}.
     *
     * @param password of all users; letters and digits
     */
    public static String acl(String password) {
        return """
                user default off ~* &* +@all
                user %s on >%s ~* -@all +@connection +@scripting +role +wait +acl|setuser %s
                user %s on >%2$s -@all +psync +replconf +ping
                user %s on >%2$s -@all %s
                user %s on >%2$s allchannels -@all %s
                """.formatted(GATEWAY, password, COMMANDS, REPLICA, SUPERVISOR, SUPERVISION, SENTINEL, WATCHING);
    }

    /**
     * The initial replication settings of a Redis copy: it follows no primary until its supervisor names one, and uses these credentials.
     *
     * @param password as for {@link #acl}
     */
    public static String replica(String password) {
        return """
                replicaof 127.0.0.1 1
                masteruser %s
                masterauth %s
                """.formatted(REPLICA, password);
    }
}
