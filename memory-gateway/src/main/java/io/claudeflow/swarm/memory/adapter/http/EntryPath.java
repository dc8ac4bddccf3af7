package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The path of an entry, {@code /v1/memory/{namespace}/{key}}. Parsed from the raw request path, because a router would turn {@code a//b}
 * into {@code a/b}, and {@code %2e%2e} into another namespace.
 */
final class EntryPath {
    static final String ENTRIES = "/v1/memory/";
    /** For the router. They have no groups, because it would decode these. */
    static final String ENTRY_PATTERN = "(?s)" + ENTRIES + "[^/]*+/.*+";
    static final String NAMESPACE_PATTERN = ENTRIES + "[^/]*+";
    private static final String BATCH = "/batch";

    private EntryPath() {}

    /** Whether the path is that of an entry, and not of a namespace. */
    static boolean isEntry(String path) {
        return path.indexOf('/', ENTRIES.length()) >= 0;
    }

    /** Whether the path is that of batch requests, {@code /v1/memory/{namespace}/batch}. */
    static boolean isBatch(String path) {
        return path.endsWith(BATCH) && path.indexOf('/', ENTRIES.length()) == path.length() - BATCH.length();
    }

    /** The namespace in a path. Throws NotFound for paths outside the shared memory, and InvalidKey. */
    static String namespace(String path) {
        var rest = rest(path);
        int slash = rest.indexOf('/');
        var namespace = slash < 0 ? rest : rest.substring(0, slash);
        EntryId.checkNamespace(namespace);
        return namespace;
    }

    /** The entry of a path. Throws NotFound for paths outside the shared memory, and InvalidKey. */
    static EntryId of(String path) {
        var rest = rest(path);
        int slash = rest.indexOf('/');
        return slash < 0 ? new EntryId(rest, "") : new EntryId(rest.substring(0, slash), decoded(rest, slash + 1));
    }

    private static String rest(String path) {
        if (!path.startsWith(ENTRIES)) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "nothing at " + path + "; entries are at " + ENTRIES
                    + "NAMESPACE/KEY, and GET " + OpenApiDocument.PATH + " says the rest");
        }
        return path.substring(ENTRIES.length());
    }

    private static String decoded(String path, int from) {
        int plain = from;
        while (plain < path.length() && path.charAt(plain) != '%' && path.charAt(plain) <= '~') {
            plain++;
        }
        if (plain == path.length()) {
            return path.substring(from);
        }
        var bytes = new ByteArrayOutputStream(path.length());
        try {
            for (int at = from; at < path.length(); at++) {
                if (path.charAt(at) == '%') {
                    bytes.write(HexFormat.fromHexDigits(path, at + 1, at + 3));
                    at += 2;
                } else {
                    bytes.write(path.charAt(at));
                }
            }
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray())).toString();
        } catch (IllegalArgumentException | IndexOutOfBoundsException | CharacterCodingException e) {
            throw new SwarmException(MemoryCodes.INVALID_KEY,
                    "key: '" + path.substring(from) + "' is not percent-encoded UTF-8", e);
        }
    }
}
