package io.claudeflow.swarm.memory.adapter.redis;

import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;

/** Lua scripts that Redis runs atomically; their files describe what they do and their arguments. */
enum Script {
    CHANGE,
    EXPIRE,
    KEEP,
    LIST,
    PROBE,
    UNKEPT,
    USAGE;

    private final String text = file("shared") + file(name().toLowerCase(Locale.ROOT));
    private final String digest = digest(text);

    private static String file(String name) {
        try (var in = Objects.requireNonNull(Script.class.getResourceAsStream(name + ".lua"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String digest(String text) {
        try {
            var sha1 = MessageDigest.getInstance("SHA-1");
            return HexFormat.of().formatHex(sha1.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }

    /** Loads the script into Redis. */
    Request load() {
        return Request.cmd(Command.SCRIPT).arg("LOAD").arg(text);
    }

    /** Calls the script; keys and then arguments have to be added. */
    Request call(int keys) {
        return Request.cmd(Command.EVALSHA).arg(digest).arg(keys);
    }
}
