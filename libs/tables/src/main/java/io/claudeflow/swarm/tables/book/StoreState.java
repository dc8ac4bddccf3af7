package io.claudeflow.swarm.tables.book;

import java.util.function.Predicate;

/**
 * What an update has to know about the answers of its run, and about the store of corrections.
 *
 * @param retracted whether a person has retracted a correction or a confirmation for a content. The other contents keep the corrections that the
 * workbook shows, because the memory may be lost or unreachable, or the drafts may be those of another person
 * @param hasEdits false if the edits of the workbook could not be stored, so that the next update has to report them again
 * @param ofModel false if scripts have given the results. People run a script again in order to get new values
 * @param redone whether a person has asked for a new answer for a content, or has replaced a list of its answer
 */
public record StoreState(Predicate<String> retracted, boolean hasEdits, boolean ofModel, Predicate<String> redone) {
    /** The state of a table whose answers come from a model, and which has all corrections. */
    public static final StoreState COMPLETE = new StoreState(_ -> true, true, true, _ -> false);

    /** Whether a row keeps its values despite a new answer for the same content, because nobody has asked for other values. */
    boolean keepsValues(Subject recorded, String content) {
        return ofModel && !content.isEmpty() && content.equals(recorded.content()) && !redone.test(content);
    }
}
