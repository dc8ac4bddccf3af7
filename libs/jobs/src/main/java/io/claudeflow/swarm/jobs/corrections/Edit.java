package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;

/** What a person does to a value of a table. An edit of an object or a list applies to all values inside it. */
public sealed interface Edit {
    /** The item's position among the runs of its task, from 0. */
    int run();

    /** The JSON pointer of the value in the answer. */
    String pointer();

    record Correct(int run, String pointer, JsonNode value) implements Edit {}

    record Confirm(int run, String pointer) implements Edit {}

    /** Retracts the correction or the confirmation, so that the model's value applies again. */
    record Undo(int run, String pointer) implements Edit {}

    static Edit confirm(int run, String pointer) {
        return new Confirm(run, pointer);
    }

    static Edit undo(int run, String pointer) {
        return new Undo(run, pointer);
    }
}
