package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts what some edits have changed. An edit that is repeated after a conflict with another writer counts once. */
public final class Tally {
    private static final int NAMED = 3;

    private final Set<String> corrected = new HashSet<>();
    private final Set<String> confirmed = new HashSet<>();
    private final Set<String> confirmedElements = new HashSet<>();
    private final Set<String> withElements = new HashSet<>();
    private final Set<String> undone = new HashSet<>();
    private final Set<String> misfits = new LinkedHashSet<>();

    void corrected(String value) {
        corrected.add(value);
    }

    /** @param element empty for the fields outside lists, which count as a row only if no element is confirmed with them */
    void confirmed(String content, String element) {
        if (element.isEmpty()) {
            confirmed.add(content);
        } else {
            confirmedElements.add(content + element);
            withElements.add(content);
        }
    }

    void undone(String value) {
        undone.add(value);
    }

    void misfit(String item, String field, JsonNode value) {
        misfits.add(item + ": " + field + " = " + Answers.brief(value));
    }

    public boolean isEmpty() {
        return corrected.isEmpty() && confirmed.isEmpty() && confirmedElements.isEmpty() && undone.isEmpty();
    }

    private long confirmedRows() {
        return confirmedElements.size() + confirmed.stream().filter(one -> !withElements.contains(one)).count();
    }

    public ObjectNode addCounts(ObjectNode report) {
        return report.put("corrected", corrected.size())
                .put("confirmed", confirmedRows())
                .put("retracted", undone.size());
    }

    /** For example "2 corrected values and 1 confirmed row". */
    public String summary() {
        long rows = confirmedRows();
        var parts = new ArrayList<String>();
        if (!corrected.isEmpty()) {
            parts.add(Phrases.counted(corrected.size(), "corrected value"));
        }
        if (rows > 0) {
            parts.add(Phrases.counted(rows, "confirmed row"));
        }
        if (!undone.isEmpty()) {
            parts.add(Phrases.counted(undone.size(), "retracted value"));
        }
        return String.join(" and ", parts);
    }

    /** Names the values that do not have the type of their field. */
    public Optional<String> warning() {
        return misfits.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrases.printable((misfits.size() == 1
                        ? "a value does not fit the type of its field, and is kept as it was typed: "
                        : misfits.size()
                                + " values do not fit the types of their fields, and are kept as they were typed: ")
                        + misfits.stream().limit(NAMED).collect(Collectors.joining("; "))
                        + (misfits.size() > NAMED ? " and more" : "")
                        + ". Write a number as 1234.50, and a date as 2030-01-31"));
    }
}
