package io.claudeflow.swarm.kit.text;

import java.util.List;
import java.util.stream.Collectors;

/** Writes text as JSON. */
public final class JsonText {
    private JsonText() {}

    /** A JSON array of texts. */
    public static String array(List<String> texts) {
        return texts.stream().map(JsonText::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** A JSON string. */
    public static String quoted(String value) {
        var json = new StringBuilder("\"");
        value.codePoints().forEach(code -> {
            switch (code) {
                case '"' -> json.append("\\\"");
                case '\\' -> json.append("\\\\");
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                default -> {
                    if (code < 0x20) {
                        json.append("\\u%04x".formatted(code));
                    } else {
                        json.appendCodePoint(code);
                    }
                }
            }
        });
        return json.append('"').toString();
    }
}
