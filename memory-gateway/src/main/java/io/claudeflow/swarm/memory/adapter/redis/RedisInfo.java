package io.claudeflow.swarm.memory.adapter.redis;

import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of a Redis server, parsed from its answers to {@link #ASKED}. */
record RedisInfo(Map<String, String> words) {
    /** Only the needed sections of INFO, because memory statistics would cost a Redis more than all other requests of a supervisor. */
    static final List<Request> ASKED = Stream.of("server", "replication", "persistence")
            .map(section -> Request.cmd(Command.INFO).arg(section))
            .toList();

    static RedisInfo of(List<@Nullable Response> sections) {
        return new RedisInfo(sections.stream()
                .flatMap(section -> Objects.requireNonNull(section).toString().lines())
                .filter(line -> line.contains(":"))
                .collect(Collectors.toMap(line -> line.substring(0, line.indexOf(':')),
                        line -> line.substring(line.indexOf(':') + 1), (first, _) -> first)));
    }

    /** Empty when the server does not report it. */
    String word(String name) {
        return words.getOrDefault(name, "");
    }

    private int number(String name, int unsaid) {
        var word = word(name);
        return word.isEmpty() ? unsaid : Integer.parseInt(word);
    }

    boolean primary() {
        return word("role").equals("master");
    }

    int replicas() {
        return number("connected_slaves", 0);
    }

    /** Whether a replica is connected to its primary, has completed its synchronisation, and has received something recently. */
    boolean linked(int silentSeconds) {
        return word("master_link_status").equals("up")
                && number("master_last_io_seconds_ago", silentSeconds) < silentSeconds;
    }

    /** Whether a replica receives or loads a snapshot. */
    boolean synchronising() {
        return word("master_sync_in_progress").equals("1");
    }

    boolean rewriting() {
        return !word("aof_rewrite_in_progress").equals("0");
    }

    /** Whether the server neither works on a new file nor is about to. */
    boolean settled() {
        return written() && (primary() || word("master_link_status").equals("up"));
    }

    /**
     * Whether the append-only file contains everything that is in memory. After a full resynchronisation Redis writes a new file, and keeps
     * the old one until that is complete.
     */
    boolean written() {
        return word("aof_rewrite_in_progress").equals("0") && word("aof_rewrite_scheduled").equals("0")
                && word("aof_last_bgrewrite_status").equals("ok");
    }
}
