package io.claudeflow.swarm.kit.text;

import java.util.Locale;

/** The names of enum constants in responses, metrics and messages. */
public final class EnumNames {
    private EnumNames() {}

    /** {@code NO_MAJORITY} as {@code NoMajority}. */
    public static String pascal(Enum<?> constant) {
        var word = new StringBuilder();
        for (var part : constant.name().split("_", -1)) {
            word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return word.toString();
    }
}
