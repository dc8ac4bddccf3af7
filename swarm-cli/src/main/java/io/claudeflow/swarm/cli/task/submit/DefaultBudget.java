package io.claudeflow.swarm.cli.task.submit;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.DocumentLength;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tokens that a job or a task from an assistant may spend if nobody has given a budget. It reads the items, and blocks. */
final class DefaultBudget {
    private static final long PER_CANDIDATE = 1_000_000;
    private static final long PER_DOCUMENT = 50_000;
    private static final long PER_ROW = 5_000;
    /** An item is sent again if its answer has to be repaired, and a long one is followed by the notes on it. */
    private static final int READINGS = 3;
    /** A list may be three times as long as its document, and reading it in parts takes up to 2.5 times the tokens of both. */
    private static final int READINGS_FOR_A_LIST = 10;
    /** A longer item counts only this much, so that a log or a database that got into the folder does not lift the limit. */
    private static final long MAX_ITEM_TOKENS = 500_000;

    private DefaultBudget() {}

    /**
     * A task with few items or none gets as much as its candidates do.
     *
     * @param items the content of each item
     * @param schema that of an item's answer; null: any text
     */
    static long of(int candidates, Stream<FileVersion> items, boolean itemsAreFiles, String prompt,
            @Nullable JsonNode schema) {
        long question = TokenEstimate.tokens(prompt + (schema == null ? "" : schema));
        int readings = schema != null && hasList(schema) ? READINGS_FOR_A_LIST : READINGS;
        long forItems = items
                .mapToLong(item -> Math.max(itemsAreFiles ? PER_DOCUMENT : PER_ROW,
                        READINGS * question + readings * Math.min(MAX_ITEM_TOKENS, DocumentLength.tokens(item))))
                .sum();
        return Math.max(candidates * PER_CANDIDATE, Math.ceilDiv(forItems, PER_ROW) * PER_ROW);
    }

    private static boolean hasList(JsonNode schema) {
        return "array".equals(schema.textValue()) || schema.valueStream().anyMatch(DefaultBudget::hasList);
    }
}
