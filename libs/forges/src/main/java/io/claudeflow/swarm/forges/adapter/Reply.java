package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A response of a server.
 *
 * @param uri the address that has answered, after redirects
 */
@SuppressWarnings("ArrayRecordComponent") // Replies are never compared.
record Reply(URI uri, int status, HttpHeaders headers, byte[] body) {
    static final ObjectMapper JSON = new ObjectMapper();
    /** An estimate for the headers, the address and the key in a cache. */
    private static final int OVERHEAD_BYTES = 4 << 10;

    boolean isSuccess() {
        return status / 100 == 2;
    }

    Optional<String> header(String name) {
        var values = headers.allValues(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", values));
    }

    /** This reply with the status of a 304, and with its headers added. */
    Reply revalidatedBy(Reply notModified) {
        var merged = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        merged.putAll(headers.map());
        merged.putAll(notModified.headers.map());
        return new Reply(uri, notModified.status, HttpHeaders.of(merged, (_, _) -> true), body);
    }

    Reply withBody(byte[] other) {
        return new Reply(uri, status, headers, other);
    }

    int heapBytes() {
        return body.length + OVERHEAD_BYTES;
    }

    /** A missing node if the body is not JSON. */
    JsonNode json() {
        return parse(body);
    }

    static JsonNode parse(byte[] content) {
        try {
            return JSON.readTree(content);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** The server's own explanation of an error. It may contain the token. */
    String explanation() {
        var json = json();
        if (!json.isObject()) {
            return header("content-type").orElse("").startsWith("text/plain") ? new String(body, UTF_8) : "";
        }
        return Stream.of("message", "errors", "error", "error_description")
                .filter(json::hasNonNull)
                .map(json::path)
                .map(part -> part.isTextual() ? part.asText() : part.toString())
                .collect(Collectors.joining(" "));
    }

    /** How long the server wants no further request; zero if it does not say so. */
    Duration requestedDelay() {
        // Times are compared with the server's own clock.
        var now = header("date").flatMap(Reply::date).orElseGet(Instant::now);
        var retryAfter = number("retry-after").map(now::plusSeconds)
                .or(() -> header("retry-after").flatMap(Reply::date));
        var reset = Stream.of("x-ratelimit-", "ratelimit-")
                .filter(prefix -> number(prefix + "remaining").equals(Optional.of(0L)))
                .flatMap(prefix -> number(prefix + "reset").stream())
                .findFirst()
                .map(Instant::ofEpochSecond);
        return retryAfter.or(() -> reset)
                .map(end -> Duration.ofSeconds(Math.clamp(Duration.between(now, end).toSeconds(), 1, 3_600)))
                .orElse(Duration.ZERO);
    }

    Optional<Long> number(String name) {
        return header(name).filter(value -> value.matches("\\d{1,12}")).map(Long::valueOf);
    }

    private static Optional<Instant> date(String text) {
        try {
            return Optional.of(ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
