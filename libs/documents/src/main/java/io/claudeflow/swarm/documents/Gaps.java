package io.claudeflow.swarm.documents;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.text.Encodings;

/**
 * Writes and recognizes the warnings which say that a model did not get a part of its item. Such a warning makes the item to check. The kind is part
 * of the sentence, because warnings pass through the converter and are kept with an answer as plain texts.
 */
public final class Gaps {
    public static final String HEADING = "to check: ";
    private static final String POSSIBLE = "; a value that is only there stays empty";

    private Gaps() {}

    /** Returns the warning for a part that was meant to be read, such as a damaged attachment. Its item is always to check. */
    public static String certain(String sentence) {
        return HEADING + sentence;
    }

    /** Returns the warning for a part that is often only an illustration. Its item is to check if the answer has an empty value. */
    public static String possible(String sentence) {
        return sentence + POSSIBLE;
    }

    public static boolean isGap(String warning) {
        return warning.startsWith(HEADING) || warning.endsWith(POSSIBLE) || warning.endsWith(Encodings.UNCERTAIN);
    }

    /** Adds the names of the attached files that a warning is about. */
    public static String inFiles(String names, String warning) {
        var named = names + ": " + reason(warning);
        return warning.startsWith(HEADING) ? certain(named) : named;
    }

    /** Whether the warning is a reason to check this answer. An uncertain encoding is one if the answer has a special character. */
    public static boolean castsDoubt(String warning, JsonNode answer) {
        return warning.startsWith(HEADING) || warning.endsWith(POSSIBLE) && hasEmptyValue(answer)
                || warning.endsWith(Encodings.UNCERTAIN)
                        && answer.toString().chars().anyMatch(one -> one > Byte.MAX_VALUE);
    }

    /** Returns the warning without its heading. */
    public static String reason(String warning) {
        return warning.startsWith(HEADING) ? warning.substring(HEADING.length()) : warning;
    }

    /** In a list, a field counts only if it is empty in all elements, because single elements often lack a value. */
    public static boolean hasEmptyValue(JsonNode value) {
        if (value.isArray()) {
            return value.isEmpty() || value.path(0)
                    .propertyStream()
                    .anyMatch(field -> value.valueStream().allMatch(one -> hasEmptyValue(one.path(field.getKey()))));
        }
        return value.isObject() ? value.valueStream().anyMatch(Gaps::hasEmptyValue) : value.asText("").isBlank();
    }
}
