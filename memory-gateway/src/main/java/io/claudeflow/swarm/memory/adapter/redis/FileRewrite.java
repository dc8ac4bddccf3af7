package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Has each Redis rewrite an append-only file that is much larger than its entries. By itself it does so only when the file grows. */
final class FileRewrite {
    private static final long TOLERATED_BYTES = 16L << 20;

    private FileRewrite() {}

    static Future<Void> whereWorthwhile(Vertx vertx, StoreConfig config) {
        return Future.join(config.addresses().stream().map(address -> {
            var redis = Redis.createClient(vertx,
                    Login.to(address, RedisUsers.GATEWAY, config.password(), config.deadline()));
            return redis.send(Request.cmd(Command.INFO))
                    .map(String::valueOf)
                    .compose(info -> field(info, "aof_rewrite_in_progress") == 0
                            && field(info, "aof_current_size") > 2 * field(info, "used_memory") + TOLERATED_BYTES
                                    ? redis.send(Request.cmd(Command.BGREWRITEAOF))
                                    : Future.succeededFuture())
                    .timeout(config.deadline().toMillis(), TimeUnit.MILLISECONDS)
                    .eventually(redis::close);
        }).toList()).mapEmpty();
    }

    /** A Redis without such a file has no fields for it. */
    private static long field(String info, String name) {
        var found = Pattern.compile("(?m)^" + name + ":(\\d+)").matcher(info);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }
}
