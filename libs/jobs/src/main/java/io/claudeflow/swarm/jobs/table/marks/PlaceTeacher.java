package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.documents.learn.Outline;
import io.claudeflow.swarm.jobs.corrections.Teacher;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Finds the places of confirmed values in the stored texts of their documents. */
public final class PlaceTeacher implements Teacher {
    private final StoredTexts texts;
    private final Consumer<String> warnings;
    /** Keeps the warning from being repeated, because the store calls the teacher again after a conflict with another command. */
    private boolean warned;

    public PlaceTeacher(StoredTexts texts, Consumer<String> warnings) {
        this.texts = texts;
        this.warnings = warnings;
    }

    /** Whether the item is a row of a table. Such rows all have the same labels, so nothing is learned from them or applied to them. */
    static boolean isRow(JsonNode run) {
        return run.path("data").asText(run.path("item").asText()).startsWith("{");
    }

    @Override
    public Map<String, Lesson> teach(List<Document> documents) throws InterruptedException {
        var values = new LinkedHashMap<String, Map<String, JsonNode>>();
        documents.stream().filter(one -> !isRow(one.run())).forEach(one -> values.put(one.content(), one.values()));
        var lessons = new ConcurrentHashMap<String, Lesson>();
        var loss = texts.read(values.keySet(), (content, text) -> {
            var outline = new Outline(text);
            var places = new TreeMap<String, String>();
            Objects.requireNonNull(values.get(content))
                    .forEach((pointer, value) -> outline.placeOf(value).ifPresent(place -> places.put(pointer, place)));
            lessons.put(content, new Lesson(places.isEmpty() ? "" : outline.fingerprint(), places));
        });
        if (loss.isPresent() && !warned) {
            warned = true;
            warnings.accept("the corrections of " + Phrases.counted(loss.get().count(), "document")
                    + " apply, but teach nothing about similar ones, because " + loss.get().reason()
                    + ". Run those documents again with sources, and confirm their rows");
        }
        return lessons;
    }
}
