package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Change.Edit;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Condition.Versions;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The properties of an entry in the headers of requests and responses. */
final class EntryHeaders {
    static final CharSequence CONTENT_TYPE = HttpHeaders.CONTENT_TYPE;
    static final CharSequence ETAG = HttpHeaders.ETAG;

    private static final CharSequence STORED_SIZE = HttpHeaders.createOptimized("Swarm-Stored-Size");
    private static final String OURS = "swarm-";
    private static final String TYPE = "Swarm-Type";
    private static final String TTL = "Swarm-Ttl";
    private static final String TAGS = "Swarm-Tags";
    private static final String SHARED_WITH = "Swarm-Shared-With";
    private static final String PRIORITY = "Swarm-Priority";
    private static final String COMPRESSION = "Swarm-Compression";
    private static final String ENCRYPTION = "Swarm-Encryption";
    /** The beginning of percent-encoded text in a header (RFC 8187). */
    private static final String UTF_8 = "UTF-8''";
    /** An entity tag in a list. People may omit the quotes. */
    private static final Pattern TAG = Pattern.compile("(?<weak>W/)?\"(?<quoted>[^\"]*)\"|[^\\s,\"]+");
    /** Ignores case. */
    private static final SortedSet<String> KNOWN = known(TYPE, TTL, TAGS, SHARED_WITH, PRIORITY, COMPRESSION,
            ENCRYPTION);

    private EntryHeaders() {}

    private static SortedSet<String> known(String... names) {
        var known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        known.addAll(List.of(names));
        return Collections.unmodifiableSortedSet(known);
    }

    /**
     * The change that a write request describes. Throws Invalid, also for unknown Swarm headers: otherwise a client might believe that its
     * value is encrypted when this release cannot do that.
     */
    static Change change(MultiMap headers, Edit edit) {
        for (var header : headers) {
            var name = header.getKey();
            if (name.regionMatches(true, 0, OURS, 0, OURS.length()) && !KNOWN.contains(name)) {
                throw new SwarmException(ErrorCode.INVALID,
                        name + ": this release does not know that header; known are "
                                + String.join(", ", KNOWN));
            }
        }
        return new Change(edit, text(headers, TYPE),
                ttl(headers.get(TTL)), words(text(headers, TAGS)), words(text(headers, SHARED_WITH)),
                priority(headers.get(PRIORITY)), flag(headers, COMPRESSION), flag(headers, ENCRYPTION));
    }

    /** The value in a request body. */
    static Value value(MultiMap headers, byte[] body) {
        return new Value(ContentType.of(headers.get(CONTENT_TYPE), body), body);
    }

    static @Nullable Duration ttl(@Nullable String said) {
        try {
            return said == null ? null : Durations.parseOrSeconds(said);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, TTL + ": '" + said
                    + "' is not allowed; it has to be a number of seconds or a duration such as 24h, or 0 for ever", e);
        }
    }

    private static @Nullable Integer priority(@Nullable String said) {
        try {
            return said == null ? null : Integer.valueOf(said.strip());
        } catch (NumberFormatException e) {
            throw new SwarmException(ErrorCode.INVALID, PRIORITY + ": '" + said + "' is not a number", e);
        }
    }

    private static @Nullable Boolean flag(MultiMap headers, String name) {
        var said = headers.get(name);
        return said == null ? null : switch (said.strip()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new SwarmException(ErrorCode.INVALID, name + ": '" + said
                    + "' is not allowed; it has to be true or false");
        };
    }

    private static @Nullable List<String> words(@Nullable String said) {
        return said == null
                ? null
                : Arrays.stream(said.split(",")).map(String::strip).filter(word -> !word.isEmpty()).toList();
    }

    /** The value of a header, joined by commas if it comes in several lines; null: the header is missing. */
    private static @Nullable String said(MultiMap headers, String name) {
        return headers.contains(name) ? String.join(",", headers.getAll(name)) : null;
    }

    /**
     * Like {@link #said}, for headers that may contain more than ASCII: in UTF-8, in Latin-1 as old clients send it, or encoded (RFC 8187).
     */
    private static @Nullable String text(MultiMap headers, String name) {
        var said = said(headers, name);
        if (said == null) {
            return null;
        }
        try {
            if (said.regionMatches(true, 0, UTF_8, 0, UTF_8.length())) {
                return URLDecoder.decode(said.substring(UTF_8.length()).replace("+", "%2B"), StandardCharsets.UTF_8);
            }
            var bytes = ByteBuffer.wrap(said.getBytes(StandardCharsets.ISO_8859_1));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            return said;
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, name + ": '" + said + "' is not percent-encoded UTF-8", e);
        }
    }

    /** Encodes text for a header: each byte of its UTF-8 becomes one character. */
    private static String header(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** If-Match compares strongly, so a weak tag never matches; If-None-Match compares weakly (RFC 9110, 13.1). */
    static Condition condition(MultiMap headers) {
        return new Condition(versions(said(headers, "If-Match"), false),
                versions(said(headers, "If-None-Match"), true));
    }

    private static @Nullable Versions versions(@Nullable String said, boolean weakly) {
        return said == null
                ? null
                : new Versions(said.strip().equals("*"), TAG.matcher(said)
                        .results()
                        .filter(tag -> weakly || tag.group("weak") == null)
                        .map(tag -> Objects.requireNonNullElse(tag.group("quoted"), tag.group()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    static void write(Stored stored, Instant now, MultiMap headers) {
        var entry = stored.entry();
        headers.set(CONTENT_TYPE, entry.value().contentType());
        writeVersion(stored, headers);
        if (!entry.labels().type().isEmpty()) {
            headers.set(TYPE, header(entry.labels().type()));
        }
        if (!entry.labels().tags().isEmpty()) {
            headers.set(TAGS, header(String.join(", ", entry.labels().tags())));
        }
        if (!entry.labels().sharedWith().isEmpty()) {
            headers.set(SHARED_WITH, header(String.join(", ", entry.labels().sharedWith())));
        }
        if (entry.labels().priority() != Labels.ORDINARY) {
            headers.set(PRIORITY, String.valueOf(entry.labels().priority()));
        }
        if (entry.labels().compression() != null) {
            headers.set(COMPRESSION, String.valueOf(entry.labels().compression()));
        }
        if (entry.labels().encryption()) {
            headers.set(ENCRYPTION, "true");
        }
        if (entry.expires() != null) {
            headers.set(TTL, String.valueOf(Duration.between(now, entry.expires()).toSeconds() + 1));
        }
    }

    static void writeVersion(Stored stored, MultiMap headers) {
        headers.set(ETAG, etag(stored)).set(STORED_SIZE, String.valueOf(stored.size()));
    }

    static String etag(Stored stored) {
        return "\"" + stored.version() + "\"";
    }
}
