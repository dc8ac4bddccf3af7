package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The name that a client gives for the person who uses it. Nobody verifies it, and it grants no rights. */
public final class PersonName {
    /** The header of a request to the hive-mind, in percent-encoded UTF-8. */
    public static final String HEADER = "Swarm-Person";
    /** The annotation of a SwarmTask. */
    public static final String ANNOTATION = "swarm.claudeflow.io/submitted-by";
    private static final int MAX_CHARS = 253;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private PersonName() {}

    /** Empty without a header. Throws Invalid. */
    public static String ofHeader(@Nullable String header) {
        try {
            // A plus sign, which is common in e-mail addresses, is no space.
            var name = header == null ? "" : URLDecoder.decode(header.replace("+", "%2B"), StandardCharsets.UTF_8);
            if (name.equals(printable(name))) {
                return name;
            }
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, HEADER + ": is not percent-encoded; write % as %25", e);
        }
        throw new SwarmException(ErrorCode.INVALID,
                HEADER + ": has to be one line of at most " + MAX_CHARS + " characters");
    }

    /** Any text as a name that is accepted, and that can be printed on a terminal. */
    public static String printable(String text) {
        return CONTROL.matcher(text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS - 1) + "…")
                .replaceAll(" ");
    }
}
