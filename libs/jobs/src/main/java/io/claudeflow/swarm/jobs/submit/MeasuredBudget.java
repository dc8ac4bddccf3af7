package io.claudeflow.swarm.jobs.submit;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.DocumentLength;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link DefaultBudget} from the lengths of a task's items, which the hive-mind does not know. It reads the items, and blocks. */
final class MeasuredBudget {
    /** This annotation holds a measured budget, so that a copy of the task with other items can tell that budget from a limit that a person has set. */
    static final String ANNOTATION = "swarm.claudeflow.io/default-budget";

    private MeasuredBudget() {}

    /**
     * @param items the content of each item
     * @param schema the schema of an item's answer; null: any text
     */
    static long of(int candidates, Stream<FileVersion> items, DefaultBudget.Item kind, String prompt,
            @Nullable JsonNode schema) {
        long question = TokenEstimate.tokens(prompt + (schema == null ? "" : JsonTree.text(schema)));
        boolean hasList = schema != null && hasList(schema);
        return DefaultBudget.of(candidates,
                items.mapToLong(item -> kind.tokens(question, DocumentLength.tokens(item), hasList)).sum());
    }

    private static boolean hasList(JsonNode schema) {
        return "array".equals(schema.textValue()) || schema.valueStream().anyMatch(MeasuredBudget::hasList);
    }
}
