package io.claudeflow.swarm.forges.adapter;

import io.claudeflow.swarm.kit.capacity.LruCache;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The replies that have an ETag. Any thread. Their bodies are compressed: GitHub describes each pull request with some 20 KB of similar text, and a poll
 * whose replies do not all fit would find none of them again, so that each of its requests would count towards the rate limit.
 */
final class ReplyCache {
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private final LruCache<String, Reply> compressed = new LruCache<>(MAX_BYTES, Reply::heapBytes);

    Optional<Reply> find(String key) {
        return compressed.find(key).map(reply -> reply.withBody(expand(reply.body())));
    }

    /** Keeps the reply if it has an ETag and is not too large. */
    void offer(String key, Reply reply) {
        if (reply.status() == 200 && reply.header("etag").isPresent()) {
            var small = reply.withBody(compress(reply.body()));
            if (small.heapBytes() <= MAX_REPLY_BYTES) {
                compressed.put(key, small);
            }
        }
    }

    private static byte[] compress(byte[] bytes) {
        var result = new ByteArrayOutputStream();
        try (var stream = new GZIPOutputStream(result)) {
            stream.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return result.toByteArray();
    }

    private static byte[] expand(byte[] bytes) {
        try (var stream = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
