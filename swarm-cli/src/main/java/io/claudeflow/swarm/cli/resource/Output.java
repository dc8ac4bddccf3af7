package io.claudeflow.swarm.cli.resource;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Output formats of {@code -o}. */
public enum Output {
    TABLE,
    WIDE,
    JSON,
    YAML,
    NAME;

    /** All formats, separated by commas. */
    public static String words() {
        return Arrays.stream(values()).map(Output::toString).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
