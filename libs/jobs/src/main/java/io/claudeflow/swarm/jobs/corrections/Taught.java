package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.learn.Lesson;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What one confirmed document teaches. Only its content and its fingerprint can be read without parsing it. */
public final class Taught implements Lesson {
    private final CorrectionLine line;
    private volatile @Nullable Correction parsed;

    Taught(CorrectionLine line) {
        this.line = line;
    }

    public String content() {
        return line.content();
    }

    @Override
    public String fingerprint() {
        return line.fingerprint();
    }

    @Override
    public String item() {
        return correction().item();
    }

    /** By the JSON pointers of the values that have a place. */
    @Override
    public Map<String, String> places() {
        var places = new TreeMap<String, String>();
        correction().values().forEach((pointer, value) -> places.put(pointer, value.place()));
        places.values().removeIf(String::isEmpty);
        return places;
    }

    /** A table with other fields asks every lesson, so this parses only a line that may have the field. */
    @Override
    public boolean teaches(String pointer) {
        return line.mayHave(pointer) && Lesson.super.teaches(pointer);
    }

    /** By their JSON pointers. */
    @Override
    public Map<String, JsonNode> values() {
        var values = new TreeMap<String, JsonNode>();
        correction().values().forEach((pointer, value) -> values.put(pointer, value.value()));
        return values;
    }

    private Correction correction() {
        if (parsed == null) {
            parsed = line.read();
        }
        return parsed;
    }
}
