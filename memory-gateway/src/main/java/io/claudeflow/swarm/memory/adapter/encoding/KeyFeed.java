package io.claudeflow.swarm.memory.adapter.encoding;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the keys from mounted Secrets into the keyring, at the start and whenever they change. Newer keys than the file {@code key} are
 * called {@code key-<number>}; the highest number is the newest. Used on the Vert.x context on which it is started.
 */
public final class KeyFeed {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFeed.class);
    private static final Duration EVERY = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final List<Path> files;
    private final Keyring keyring;
    private Map<String, ByteBuffer> known = Map.of();
    private long timer;

    /** @param files the oldest key file of each Secret, newer Secrets first; missing files may appear later */
    public KeyFeed(Vertx vertx, List<Path> files, Keyring keyring) {
        this.vertx = vertx;
        this.files = List.copyOf(files);
        this.keyring = keyring;
    }

    public Future<Void> start() {
        timer = vertx.setPeriodic(EVERY.toMillis(), _ -> look().onFailure(cause -> LOG.atWarn()
                .setCause(cause)
                .log("the keys cannot be read; those that were read before are used on")));
        return look();
    }

    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        return Future.succeededFuture();
    }

    private Future<Void> look() {
        return vertx.executeBlocking(() -> read(files)).map(found -> {
            if (!found.equals(known)) {
                known = found;
                keyring.replace(keys(found));
            }
            return null;
        });
    }

    /** The content of the key files by name, the newest key first. */
    static Map<String, ByteBuffer> read(List<Path> files) throws IOException {
        var contents = new LinkedHashMap<String, ByteBuffer>();
        for (var oldest : files) {
            for (var file : newestFirst(oldest)) {
                contents.put(oldest.resolveSibling("").getFileName() + "/" + file.getFileName(),
                        ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    static List<Key> keys(Map<String, ByteBuffer> contents) {
        var keys = new LinkedHashMap<String, Key>();
        contents.forEach((name, content) -> {
            if (content.remaining() < Key.MIN_KEY_BYTES) {
                LOG.atError()
                        .addKeyValue("key", name)
                        .addKeyValue("bytes", content.remaining())
                        .log("a key that is too short is not used; it has to have " + Key.MIN_KEY_BYTES
                                + " bytes or more");
            } else {
                keys.put(name, Key.of(content.array()));
            }
        });
        LOG.atInfo().addKeyValue("keys", keys).log("the keys that encrypt values were read");
        return List.copyOf(keys.values());
    }

    private static Collection<Path> newestFirst(Path oldest) throws IOException {
        var folder = oldest.resolveSibling("");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        var named = Pattern.compile(Pattern.quote(oldest.getFileName().toString()) + "(?:-([0-9]{1,18}))?");
        var numbered = new TreeMap<Long, Path>(Comparator.reverseOrder());
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                var match = named.matcher(file.getFileName().toString());
                if (match.matches()) {
                    numbered.put(match.group(1) == null ? -1 : Long.parseLong(match.group(1)), file);
                }
            }
        }
        return numbered.values();
    }
}
