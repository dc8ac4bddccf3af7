package io.claudeflow.swarm.jobs.corrections;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The corrections of one person, as they were when they were read. Each is parsed only when it is needed. */
public final class Corrections {
    public static final Corrections NONE = new Corrections(List.of());

    private final Map<String, List<CorrectionLine>> byContent;

    Corrections(List<CorrectionLine> lines) {
        byContent = LinkedHashMap.newLinkedHashMap(lines.size());
        for (var line : lines) {
            byContent.computeIfAbsent(line.content(), _ -> new ArrayList<>(1)).add(line);
        }
    }

    public boolean isEmpty() {
        return byContent.isEmpty();
    }

    public Set<String> contents() {
        return byContent.keySet();
    }

    public List<Correction> of(String content) {
        var lines = byContent.getOrDefault(content, List.of());
        if (lines.isEmpty()) {
            return List.of();
        }
        var merged = new LinkedHashMap<String, Correction>();
        for (var line : lines) {
            if (!line.isRetraction()) {
                var correction = line.read();
                merged.merge(correction.element().key(), correction, Correction::merge);
            }
        }
        return List.copyOf(merged.values());
    }

    /** Whether the person has ever retracted a value or a confirmation of this content. */
    public boolean hasRetractions(String content) {
        return byContent.getOrDefault(content, List.of()).stream().anyMatch(CorrectionLine::isRetraction);
    }

    /** Returns the documents for which the places of confirmed values are known. */
    public List<StoredLesson> taught() {
        var taught = new ArrayList<StoredLesson>();
        for (var lines : byContent.values()) {
            for (var line : lines) {
                if (line.hasFingerprint()) {
                    taught.add(new StoredLesson(line));
                    break;
                }
            }
        }
        return taught;
    }
}
