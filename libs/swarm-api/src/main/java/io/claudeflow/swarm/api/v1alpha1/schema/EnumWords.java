package io.claudeflow.swarm.api.v1alpha1.schema;

import java.util.Locale;

/**
 * The names of enum constants in YAML, in error messages and in labels. Each enum has its own method {@code word()}, because the CRD
 * generator does not use interfaces or naming strategies.
 */
public final class EnumWords {
    private EnumWords() {}

    /** {@code WASM_SIMD} as {@code wasm-simd}. */
    public static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** {@code READ_WRITE_ONCE} as {@code ReadWriteOnce}. */
    public static String pascal(Enum<?> constant) {
        var word = new StringBuilder();
        for (var part : constant.name().split("_", -1)) {
            word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return word.toString();
    }

    /** {@code STATUS_QUO} as {@code statusQuo}. */
    public static String camel(Enum<?> constant) {
        var word = pascal(constant);
        return Character.toLowerCase(word.charAt(0)) + word.substring(1);
    }
}
