package io.claudeflow.swarm.kit.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.http.ProblemDetails.FieldError;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a received JSON object. Errors are collected, each with field, value and what is allowed, until {@link #finish}
 * throws them all; until then a wrong field counts as absent. Null counts as absent.
 */
public final class JsonFields {
    private static final int MAX_ERRORS = 100;
    private static final int MAX_FLAT = 256;
    private static final int MAX_PATH = 384;
    private static final ObjectReader READER = Json.MAPPER.reader()
            .with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final Duration MAX_DURATION = Duration.ofDays(3_650);
    private static final int SHOWN = 40;

    private final String path;
    private final JsonNode object;
    private final List<FieldError> errors;
    private final TreeSet<String> known = new TreeSet<>();
    private final List<JsonFields> nested = new ArrayList<>();

    private JsonFields(String path, JsonNode object, List<FieldError> errors) {
        this.path = path;
        this.object = object;
        this.errors = errors;
    }

    /** An empty body has no fields. Throws UnreadableRequestException if the body is not a JSON object. */
    public static JsonFields of(Buffer body) {
        return of(body, READER);
    }

    /** The fields of a record or a map, as if it had been sent as JSON. */
    public static JsonFields ofValue(Object value) {
        try {
            return of(Buffer.buffer(Json.MAPPER.writeValueAsBytes(value)));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** The fields of an object that was parsed or built already. */
    public static JsonFields ofTree(JsonNode object) {
        return new JsonFields("", object, new ArrayList<>());
    }

    /** For bodies that shell scripts put together: invalid UTF-8 is replaced, and the last of several equal names counts. */
    public static JsonFields lenient(Buffer body) {
        return of(Buffer.buffer(body.toString(StandardCharsets.UTF_8)),
                READER.without(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY));
    }

    private static JsonFields of(Buffer body, ObjectReader reader) {
        try {
            var json = body.length() == 0 ? JsonNodeFactory.instance.objectNode() : reader.readTree(body.getBytes());
            if (json.isObject()) {
                return new JsonFields("", json, new ArrayList<>());
            }
            throw new UnreadableRequestException("body", "is " + shown(json) + ", and has to be a JSON object");
        } catch (JsonProcessingException e) {
            var place = e.getLocation();
            throw new UnreadableRequestException("body",
                    "is not a JSON object" + (place == null
                            ? ""
                            : ": line " + place.getLineNr() + ", column "
                                    + place.getColumnNr())
                            + ": " + e.getOriginalMessage());
        } catch (IOException e) {
            throw new UnreadableRequestException("body", "is not a JSON object: " + e.getMessage());
        }
    }

    public @Nullable String text(String name, int most) {
        return text(name, 1, most);
    }

    /** A text of any length; empty if it is absent. */
    public String textOrEmpty(String name) {
        return Objects.requireNonNullElse(text(name, 0, Integer.MAX_VALUE), "");
    }

    /** @param least minimum length in characters */
    public @Nullable String text(String name, int least, int most) {
        var value = value(name);
        if (value == null) {
            return null;
        }
        if (!value.isTextual()) {
            return wrong(name, "is " + shown(value) + ", and has to be a text");
        }
        var text = value.textValue();
        if (text.length() < least || text.length() > most) {
            return wrong(name, "has " + text.length() + " characters, allowed are " + least + " to " + most);
        }
        return text;
    }

    /** @param allowed describes the form in the error message */
    public @Nullable String text(String name, int most, Pattern form, String allowed) {
        var text = text(name, most);
        return text == null || form.matcher(text).matches() ? text : wrong(name, "is '" + text + "', " + allowed);
    }

    public @Nullable Integer number(String name, int least, int most) {
        var value = value(name);
        if (value == null) {
            return null;
        }
        if (!value.isIntegralNumber() || !value.canConvertToInt() || value.intValue() < least
                || value.intValue() > most) {
            return wrong(name, "is " + shown(value) + ", allowed are whole numbers from " + least + " to " + most);
        }
        return value.intValue();
    }

    public @Nullable Boolean flag(String name) {
        var value = value(name);
        if (value == null) {
            return null;
        }
        return value.isBoolean()
                ? (Boolean) value.booleanValue()
                : wrong(name, "is " + shown(value) + ", allowed are true and false");
    }

    /** The value of a word. Only the keys of {@code words} are allowed. */
    public <T> @Nullable T word(String name, Map<String, T> words) {
        var value = value(name);
        if (value == null) {
            return null;
        }
        var meaning = value.isTextual() ? words.get(value.textValue()) : null;
        return meaning == null
                ? wrong(name, "is " + shown(value) + ", allowed are " + String.join(", ", words.keySet()))
                : meaning;
    }

    /** Whether the field is a string. */
    public boolean isText(String name) {
        return object.path(name).isTextual();
    }

    public boolean has(String name) {
        return value(name) != null;
    }

    public @Nullable Duration duration(String name, Duration least) {
        var value = value(name);
        if (value == null) {
            return null;
        }
        try {
            var duration = Durations.parse(value.asText());
            return value.isTextual() && duration.compareTo(least) >= 0 && duration.compareTo(MAX_DURATION) <= 0
                    ? duration
                    : wrong(name, "is " + shown(value) + ", allowed are texts from \"" + Durations.format(least)
                            + "\" to \"" + Durations.format(MAX_DURATION) + "\"");
        } catch (IllegalArgumentException e) {
            return wrong(name, "is " + shown(value) + "; " + e.getMessage());
        }
    }

    public Map<String, String> texts(String name, int most) {
        var value = value(name);
        var texts = new LinkedHashMap<String, String>();
        if (value == null) {
            return texts;
        }
        if (!value.isObject() || value.size() > most) {
            wrong(name, "is " + shown(value) + ", and has to be an object of at most " + most + " texts");
            return texts;
        }
        value.properties().forEach(entry -> {
            if (entry.getValue().isTextual()) {
                texts.put(entry.getKey(), entry.getValue().textValue());
            } else {
                wrong(name + "." + entry.getKey(), "is " + shown(entry.getValue()) + ", and has to be a text");
            }
        });
        return texts;
    }

    /** All values in an object as text, by their paths; lists are joined by commas. */
    public Map<String, String> flat(String name) {
        var value = value(name);
        var flat = new LinkedHashMap<String, String>();
        if (value != null && !value.isObject()) {
            wrong(name, "is " + shown(value) + ", and has to be an object");
        } else if (value != null) {
            if (!flatten("", value, flat)) {
                wrong(name, "has more than " + MAX_FLAT + " fields, or one of more than " + MAX_PATH + " characters");
            }
        }
        return flat;
    }

    /** False: too many fields, or too long a path. */
    private static boolean flatten(String path, JsonNode value, Map<String, String> into) {
        if (path.length() > MAX_PATH || into.size() > MAX_FLAT) {
            return false;
        }
        if (value.isObject()) {
            return value.properties()
                    .stream()
                    .allMatch(field -> flatten(path.isEmpty() ? field.getKey() : path + "." + field.getKey(),
                            field.getValue(), into));
        }
        if (value.isArray()) {
            into.put(path, value.valueStream().map(JsonNode::asText).collect(Collectors.joining(",")));
        } else if (!value.isNull()) {
            into.put(path, value.asText());
        }
        return true;
    }

    public List<String> list(String name, int most, int longest) {
        var texts = new ArrayList<String>();
        int n = 0;
        for (var item : items(name, most)) {
            if (item.isTextual() && item.textValue().length() <= longest) {
                texts.add(item.textValue());
            } else {
                wrong(name + "[" + n + "]", "is " + shown(item) + ", and has to be a text of at most " + longest
                        + " characters");
            }
            n++;
        }
        return texts;
    }

    /** Null: absent or wrong. */
    public @Nullable JsonFields object(String name) {
        var value = value(name);
        if (value == null || value.isObject()) {
            return value == null ? null : nested(name, value);
        }
        return wrong(name, "is " + shown(value) + ", and has to be an object");
    }

    public List<JsonFields> objects(String name, int most) {
        var objects = new ArrayList<JsonFields>();
        int n = 0;
        for (var item : items(name, most)) {
            var place = name + "[" + n++ + "]";
            if (item.isObject()) {
                objects.add(nested(place, item));
            } else {
                wrong(place, "is " + shown(item) + ", and has to be an object");
            }
        }
        return objects;
    }

    private JsonFields nested(String name, JsonNode value) {
        var fields = new JsonFields(path + name + ".", value, errors);
        nested.add(fields);
        return fields;
    }

    private Iterable<JsonNode> items(String name, int most) {
        var value = value(name);
        if (value == null) {
            return List.of();
        }
        if (!value.isArray() || value.size() > most) {
            wrong(name, "is " + shown(value) + ", and has to be a list of at most " + most);
            return List.of();
        }
        return value;
    }

    /** The whole object, for a reader that checks it against a schema. */
    public JsonNode json() {
        return object;
    }

    /** The field as it was sent, for types that have no method here. */
    public @Nullable JsonNode value(String name) {
        known.add(name);
        var value = object.get(name);
        return value == null || value.isNull() ? null : value;
    }

    /** Reports an error in a field. Returns null, as if the field were absent. */
    public <T> @Nullable T wrong(String name, String detail) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(new FieldError(path + name, detail));
        }
        return null;
    }

    /** Reports an error if the field is absent. */
    public void require(String name, String what) {
        if (!has(name)) {
            wrong(name, "is missing; it is " + what);
        }
    }

    /** Throws UnreadableRequestException if a field is wrong or unknown. Known fields are those that were read. */
    public void finish() {
        unknown();
        throwErrors();
    }

    /** Throws UnreadableRequestException if an error has been reported. */
    public void throwErrors() {
        if (!errors.isEmpty()) {
            throw new UnreadableRequestException(errors);
        }
    }

    private void unknown() {
        object.fieldNames().forEachRemaining(name -> {
            if (errors.size() < MAX_ERRORS && !known.contains(name)
                    && errors.stream().noneMatch(error -> error.field().equals(path + name))) {
                wrong(name, "is not a known field; known are " + String.join(", ", known));
            }
        });
        nested.forEach(JsonFields::unknown);
    }

    /** A value in few words, for error messages. */
    public static String shown(JsonNode value) {
        if (value.isArray()) {
            return "a list of " + value.size();
        }
        if (value.isObject()) {
            return "an object of " + value.size();
        }
        var text = value.toString();
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
}
