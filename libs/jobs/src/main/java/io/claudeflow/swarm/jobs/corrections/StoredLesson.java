package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.learn.Lesson;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The lesson of one confirmed document. Only the document's fingerprint can be read without parsing the stored line. */
public final class StoredLesson implements Lesson {
    private final CorrectionLine line;
    private volatile @Nullable Correction parsed;

    StoredLesson(CorrectionLine line) {
        this.line = line;
    }

    @Override
    public String fingerprint() {
        return line.fingerprint();
    }

    @Override
    public String item() {
        return correction().item();
    }

    /** Returns the places of the values in the document, by the JSON pointers of the values. */
    @Override
    public Map<String, String> places() {
        var places = new TreeMap<String, String>();
        correction().values().forEach((pointer, value) -> places.put(pointer, value.place()));
        places.values().removeIf(String::isEmpty);
        return places;
    }

    /** This parses only a line that may have the field, because a table with other fields calls it for every lesson. */
    @Override
    public boolean teaches(String pointer) {
        return line.mayHave(pointer) && Lesson.super.teaches(pointer);
    }

    /** Returns the values by their JSON pointers. */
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
