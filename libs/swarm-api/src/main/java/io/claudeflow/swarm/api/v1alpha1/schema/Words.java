package io.claudeflow.swarm.api.v1alpha1.schema;

/**
 * The names of enum constants in YAML.
 *
 * @deprecated use {@link EnumWords}
 */
@Deprecated
public final class Words {
    private Words() {}

    /** See {@link EnumWords#lower}. */
    public static String lower(Enum<?> constant) {
        return EnumWords.lower(constant);
    }

    /** See {@link EnumWords#pascal}. */
    public static String pascal(Enum<?> constant) {
        return EnumWords.pascal(constant);
    }

    /** See {@link EnumWords#camel}. */
    public static String camel(Enum<?> constant) {
        return EnumWords.camel(constant);
    }
}
