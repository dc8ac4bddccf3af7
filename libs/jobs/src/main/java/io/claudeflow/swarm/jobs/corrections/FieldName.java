package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the name of a value as warnings write it, such as {@code lines[0].price}. */
public final class FieldName {
    private static final Pattern INDEX = Pattern.compile("\\[(0|[1-9]\\d{0,8})]");

    private FieldName() {}

    /**
     * Returns the JSON pointer for a name. The fields of the answer decide whether a full stop is part of a field's name. A name that is a pointer
     * already is returned unchanged.
     */
    public static String pointer(String name, JsonNode answer) {
        if (name.startsWith("/") && !answer.has(name)) {
            return name;
        }
        var pointer = "";
        for (var rest = name; !rest.isEmpty();) {
            var value = answer.at(pointer);
            var index = INDEX.matcher(rest);
            boolean isIndex = value.isArray() && index.lookingAt();
            var step = isIndex ? index.group() : field(rest, value);
            pointer = Answers.child(pointer, isIndex ? index.group(1) : step);
            rest = rest.substring(step.length()).replaceFirst("^\\.", "");
        }
        return pointer;
    }

    private static String field(String rest, JsonNode object) {
        return object.propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> !key.isEmpty()
                        && (rest.equals(key) || rest.startsWith(key + ".") || rest.startsWith(key + "[")))
                .max(Comparator.comparingInt(String::length))
                .orElseGet(() -> rest.replaceFirst("(?s)(?<=.)\\..*", ""));
    }
}
