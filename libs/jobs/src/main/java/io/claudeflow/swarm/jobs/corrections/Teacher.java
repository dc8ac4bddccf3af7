package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/** Finds out what confirmed values teach about similar documents. That is stored with the values, and is retracted with them. */
public interface Teacher {
    Teacher NONE = _ -> Map.of();

    /**
     * @param run a missing node if the task has no item with this content
     * @param values all corrected and confirmed values outside lists, by their JSON pointers
     */
    record Document(JsonNode run, String content, Map<String, JsonNode> values) {}

    /**
     * @param fingerprint one short line without tabs, because each table reads those of all documents
     * @param places by the JSON pointers of the values that have one
     */
    record Lesson(String fingerprint, Map<String, String> places) {}

    /** Returns the lessons by content. A document without one keeps the places of its unchanged values. */
    Map<String, Lesson> teach(List<Document> documents) throws InterruptedException;
}
