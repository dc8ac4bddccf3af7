package io.claudeflow.swarm.kit.kube;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes up for two faults of fabric8 7.5's WatchHTTPManager, which serves watches without WebSocket. It counts a watch as started only at its
 * first event, so an operator with a quiet kind would not be ready. And it decodes each chunk by itself, which damages all text but ASCII.
 */
final class HttpWatchInterceptor implements Interceptor {
    /** An empty chunk starts the watch. */
    @Override
    public void after(HttpRequest request, HttpResponse<?> response,
            AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer) {
        if (consumer != null && isWatch(request) && response.isSuccessful()
                && response.body() instanceof AsyncBody body) {
            try {
                consumer.consume(List.of(), body);
            } catch (Exception e) {
                throw new IllegalStateException("an empty chunk was refused", e);
            }
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(AsyncBody.Consumer<List<ByteBuffer>> consumer,
            HttpRequest request) {
        if (!isWatch(request)) {
            return consumer;
        }
        var json = new AsciiJson();
        return (chunks, body) -> consumer.consume(chunks.stream().map(json::escape).toList(), body);
    }

    private static boolean isWatch(HttpRequest request) {
        return ("&" + request.uri().getRawQuery()).contains("&watch=true");
    }

    /** Rewrites a stream of JSON in UTF-8 to the same JSON in ASCII. */
    private static final class AsciiJson {
        /** The bytes since the last ASCII character; the chunk may have ended in the middle of another one. */
        private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

        ByteBuffer escape(ByteBuffer chunk) {
            if (pending.size() == 0 && isAscii(chunk)) {
                return chunk;
            }
            var ascii = new StringBuilder();
            while (chunk.hasRemaining()) {
                byte next = chunk.get();
                if (next < 0) {
                    pending.write(next);
                    continue;
                }
                if (pending.size() > 0) {
                    pending.toString(StandardCharsets.UTF_8)
                            .chars()
                            .forEach(unit -> ascii.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
                    pending.reset();
                }
                ascii.append((char) next);
            }
            return ByteBuffer.wrap(ascii.toString().getBytes(StandardCharsets.US_ASCII));
        }

        private static boolean isAscii(ByteBuffer chunk) {
            for (int at = chunk.position(); at < chunk.limit(); at++) {
                if (chunk.get(at) < 0) {
                    return false;
                }
            }
            return true;
        }
    }
}
