package io.claudeflow.swarm.agent.executor;

import java.util.List;

/**
 * The result of an earlier step, as given to a script.
 *
 * @param variable the environment variable that holds it
 * @param file     its name in the folder of result files; empty: it has no file
 * @param value    a text; for a subtask with items, a JSON array of texts
 * @param items    the same for a prompt, with the names of the items; empty for a script, and for a subtask without items
 */
public record EarlierResult(String variable, String file, String value, List<Item> items) {

    /** @param failure why it has no answer; empty: it has one */
    public record Item(String name, String answer, String failure) {}
}
