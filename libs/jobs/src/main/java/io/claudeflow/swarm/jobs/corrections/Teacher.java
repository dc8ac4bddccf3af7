package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * Finds where confirmed values stand in their documents, so that similar documents can be checked. The places are stored with the values, and are
 * retracted with them.
 */
public interface Teacher {
    Teacher NONE = _ -> Map.of();

    /**
     * @param run a missing node if the task has no item with this content
     * @param values all corrected and confirmed values outside lists, by their JSON pointers
     */
    record Document(JsonNode run, String content, Map<String, JsonNode> values) {}

    /**
     * @param fingerprint one short line without tabs. It is short because each table reads the fingerprints of all documents
     * @param places where the values stand in the document, by their JSON pointers
     */
    record Lesson(String fingerprint, Map<String, String> places) {}

    /** Returns the lessons by content. A document without a new lesson keeps the places of its unchanged values. */
    Map<String, Lesson> teach(List<Document> documents) throws InterruptedException;
}
