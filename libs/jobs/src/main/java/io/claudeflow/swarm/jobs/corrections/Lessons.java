package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Adds the places that a {@link Teacher} has found to the corrected and confirmed values, with which they are stored. */
public final class Lessons {
    private Lessons() {}

    /**
     * @param changes the corrections of each content, which are replaced
     * @param runs gives the run that has a content
     */
    public static void attach(Map<String, List<Correction>> changes, Function<String, JsonNode> runs, Teacher teacher)
            throws InterruptedException {
        var documents = new ArrayList<Teacher.Document>();
        changes.forEach((content, corrections) -> {
            var values = new TreeMap<String, JsonNode>();
            corrections.stream()
                    .filter(correction -> correction.element().list().isEmpty())
                    .forEach(outside -> outside.values()
                            .forEach((pointer, value) -> values.put(pointer, value.value())));
            if (!values.isEmpty()) {
                documents.add(new Teacher.Document(runs.apply(content), content, values));
            }
        });
        if (!documents.isEmpty()) {
            teacher.teach(documents)
                    .forEach((content, lesson) -> changes.computeIfPresent(content,
                            (_, corrections) -> corrections.stream().map(one -> with(one, lesson)).toList()));
        }
    }

    private static Correction with(Correction correction, Teacher.Lesson lesson) {
        if (!correction.element().list().isEmpty()) {
            return correction;
        }
        var values = new TreeMap<>(correction.values());
        values.replaceAll((pointer, value) -> new Correction.Value(value.value(), value.was(), value.changed(),
                value.time(), lesson.places().getOrDefault(pointer, "")));
        return new Correction(correction.content(), correction.item(), correction.element(), values,
                correction.confirmed(), correction.copies(), lesson.fingerprint());
    }
}
