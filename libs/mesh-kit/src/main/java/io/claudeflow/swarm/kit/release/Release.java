package io.claudeflow.swarm.kit.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The release of the running program. A program marks what it creates, and the connections that it opens, with {@link #VERSION}. A missing
 * mark means another release, because the first releases wrote none.
 */
public final class Release {
    /** The version of the project that this program was built from, such as {@code 1.2.0}. */
    public static final String VERSION = read();

    private Release() {}

    /** Whether the mark is the one of this release. */
    public static boolean isCurrent(@Nullable String mark) {
        return VERSION.equals(mark);
    }

    private static String read() {
        try (var in = Objects.requireNonNull(Release.class.getResourceAsStream("version.txt"))) {
            return new String(in.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
