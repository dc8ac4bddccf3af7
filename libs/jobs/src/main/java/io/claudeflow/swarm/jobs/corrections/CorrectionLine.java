package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A correction as it is stored: its content, its fingerprint and a JSON object, with tabs between them. A table needs the content and the fingerprint of
 * every correction, but parses the JSON of only a few. This is a stored format.
 */
record CorrectionLine(String text) {
    static final int CONTENT_CHARS = 64;
    private static final String RETRACTION = "\t\t{\"retracted\":true}";

    static CorrectionLine of(Correction correction) {
        var json = JsonNodeFactory.instance.objectNode().put("item", correction.item());
        var element = correction.element();
        if (!element.list().isEmpty()) {
            json.put("list", element.list()).set("element", element.json());
            element.outer().forEach(outer -> json.withArrayProperty("outer").add(outer));
            json.put("occurrence", element.occurrence()).put("copies", element.copies());
            element.lookalikes().forEach(digest -> json.withArrayProperty("lookalikes").add(digest));
            if (element.exactOnly()) {
                json.put("exactOnly", true);
            }
        }
        if (correction.confirmed()) {
            json.put("confirmed", true);
        }
        correction.copies().stream().sorted().forEach(name -> json.withArrayProperty("confirmedCopies").add(name));
        var values = json.putObject("values");
        correction.values().forEach((pointer, value) -> {
            var stored = values.putObject(pointer);
            stored.set(value.changed() ? "corrected" : "confirmed", value.value());
            if (value.changed() && !value.was().isMissingNode()) {
                stored.set("was", value.was());
            }
            stored.put("time", value.time().toEpochMilli());
            if (!value.place().isEmpty()) {
                stored.put("place", value.place());
            }
        });
        return new CorrectionLine(correction.content() + "\t" + correction.fingerprint().replaceAll("[\t\n]", " ")
                + "\t" + Answers.text(json));
    }

    /**
     * Returns a line which records that a correction of this content was retracted. With it, the update of a workbook can tell a retraction from a
     * memory that has lost the correction.
     */
    static CorrectionLine retraction(String content) {
        return new CorrectionLine(content + RETRACTION);
    }

    boolean isRetraction() {
        return text.startsWith(RETRACTION, CONTENT_CHARS);
    }

    String content() {
        return text.substring(0, CONTENT_CHARS);
    }

    boolean hasFingerprint() {
        return text.charAt(CONTENT_CHARS + 1) != '\t';
    }

    String fingerprint() {
        return text.substring(CONTENT_CHARS + 1, jsonStart() - 1);
    }

    /**
     * Returns false only if the correction certainly has no value with this JSON pointer. In a line with an escape, the pointer may be spelled in
     * another way.
     */
    boolean mayHave(String pointer) {
        return text.indexOf(pointer, jsonStart()) >= 0 || text.indexOf('\\') >= 0;
    }

    private int jsonStart() {
        return text.indexOf('\t', CONTENT_CHARS + 1) + 1;
    }

    /** Throws Invalid if somebody has changed the entry by hand. */
    Correction read() {
        var json = Answers.read(text.substring(jsonStart()));
        if (!json.path("values").isObject()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "a stored correction is damaged; it is the line that begins with " + content());
        }
        var values = new TreeMap<String, Correction.Value>();
        json.path("values").forEachEntry((pointer, stored) -> {
            boolean changed = stored.has("corrected");
            var value = stored.path(changed ? "corrected" : "confirmed");
            values.put(pointer, new Correction.Value(value, changed ? stored.path("was") : value, changed,
                    Instant.ofEpochMilli(stored.path("time").asLong()), stored.path("place").asText()));
        });
        var element = json.has("list")
                ? new Correction.Element(json.path("list").asText(), json.path("outer").valueStream().toList(),
                        json.path("element"),
                        json.path("occurrence").asInt(), json.path("copies").asInt(),
                        json.path("lookalikes").valueStream().map(JsonNode::asText).toList(),
                        json.path("exactOnly").asBoolean())
                : Correction.Element.NONE;
        return new Correction(content(), json.path("item").asText(), element, values,
                json.path("confirmed").asBoolean(),
                json.path("confirmedCopies").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                fingerprint());
    }
}
