package io.claudeflow.swarm.memory.adapter.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** When the end of Redis' file is missing or zeros, Redis starts, and has the earlier writes. */
@ExtendWith(VertxExtension.class)
class PowerCutIT {
    private static final int ENTRIES = 200;
    private static final String[] OPTIONS = {"--appendonly", "yes", "--appendfsync", "always"};

    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void aRedisOpensAfterAPowerFailure(@TempDir Path folder) throws IOException {
        failures(folder, 5);
    }

    @Test
    @Tag("thorough")
    void aRedisOpensAfterEachOfManyPowerFailures(@TempDir Path folder) throws IOException {
        failures(folder, Integer.getInteger("power.cuts", 100));
    }

    private void failures(Path folder, int times) throws IOException {
        var written = Files.createDirectory(folder.resolve("written"));
        try (var redis = RedisProcess.start(written, OPTIONS)) {
            var client = client(redis);
            for (int number = 0; number < ENTRIES; number++) {
                client.send(Request.cmd(Command.SET)
                        .arg("key" + number)
                        .arg("v".repeat(number) + "\0".repeat(number % 50))).mapEmpty().await();
            }
            client.close().await();
        }
        for (int seed = 0; seed < times; seed++) {
            var copy = copy(written, folder.resolve("copy-" + seed));
            damage(copy, new Random(seed));
            new AppendOnlyFiles(copy).cutZeros();
            try (var redis = RedisProcess.start(copy, OPTIONS)) {
                var client = client(redis);
                var there = Awaitility.await("a Redis that has read its file, seed " + seed)
                        .ignoreExceptions()
                        .until(() -> there(client), _ -> true);
                assertEquals("1".repeat(there.indexOf('0')) + "0".repeat(ENTRIES - there.indexOf('0')), there,
                        "seed " + seed);
                client.close().await();
            }
        }
    }

    /** A digit for each entry. Nothing from the first pages is lost, and always something from the last one. */
    private static String there(Redis client) {
        return client.batch(
                IntStream.range(0, ENTRIES).mapToObj(number -> Request.cmd(Command.GET).arg("key" + number)).toList())
                .await()
                .stream()
                .map(value -> value == null ? "0" : "1")
                .collect(Collectors.joining());
    }

    private Redis client(ServerProcess redis) {
        return Redis.createClient(vertx,
                Login.to(redis.address(), RedisUsers.GATEWAY, ServerProcess.PASSWORD, Duration.ofSeconds(5)));
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }

    /** Removes some of the last pages, or fills them with zeros. */
    private static void damage(Path folder, Random random) {
        try (var files = Files.walk(folder)) {
            var file = files.filter(one -> one.toString().matches(".*(appendonly\\.aof|\\.incr\\.aof)"))
                    .findFirst()
                    .orElseThrow();
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                long length = channel.size();
                long from = length - 1 - random.nextInt(3 * 4_096);
                if (random.nextBoolean()) {
                    channel.truncate(from);
                } else {
                    channel.write(ByteBuffer.allocate((int) (length - from)), from);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
