package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Determines the content type of a value: the declared one, else JSON if it can be parsed, else text if it is UTF-8, else bytes. */
public final class ContentType {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";
    static final String BYTES = "application/octet-stream";
    /** Counts as not declared, because curl sends it by default. */
    private static final String FORM = "application/x-www-form-urlencoded";

    private static final int MAX_LENGTH = 255;

    private ContentType() {}

    /**
     * The content type of a value. Throws Invalid if the declared type is not allowed in a header, or if it is JSON and the value is not.
     *
     * @param said the declared type; null: none
     */
    public static String of(@Nullable String said, byte[] value) {
        if (JSON.equals(said)) {
            JsonText.require("the value", value);
            return JSON;
        }
        if (said != null && !said.isBlank() && !said.equals(FORM)) {
            if (said.length() > MAX_LENGTH || said.chars().anyMatch(character -> character < ' ' || character > '~')) {
                throw new SwarmException(ErrorCode.INVALID,
                        "contentType: has to be visible ASCII, at most " + MAX_LENGTH + " characters");
            }
            if (isJson(said)) {
                JsonText.require("the value", value);
            }
            return said;
        }
        if (parses(value)) {
            return JSON;
        }
        return isText(value) ? TEXT : BYTES;
    }

    /** Whether a content type stands for JSON. */
    static boolean isJson(String type) {
        var name = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        return name.equals(JSON) || name.endsWith("+json");
    }

    private static boolean parses(byte[] value) {
        try {
            JsonText.require("the value", value);
            return true;
        } catch (SwarmException e) {
            return false;
        }
    }

    static boolean isText(byte[] value) {
        try {
            var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
