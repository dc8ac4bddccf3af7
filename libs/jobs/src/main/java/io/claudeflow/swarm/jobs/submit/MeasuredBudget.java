package io.claudeflow.swarm.jobs.submit;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.DocumentLength;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.mesh.llm.DefaultBudget;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link DefaultBudget} from the lengths of a task's items, which the hive-mind does not know. It reads the items, and blocks. */
final class MeasuredBudget {
    /** This annotation holds a measured budget, so that a copy of the task with other items can tell that budget from a limit that a person has set. */
    static final String ANNOTATION = "swarm.claudeflow.io/default-budget";
    /** The heap has room for the two largest files that are read. */
    private static final int THREADS = 2;

    private MeasuredBudget() {}

    /**
     * @param items the content of each item
     * @param schema the schema of an item's answer; null: any text
     */
    static long of(int candidates, Stream<FileVersion> items, DefaultBudget.Item kind, String prompt,
            @Nullable JsonNode schema) {
        long question = TokenEstimate.tokens(prompt + (schema == null ? "" : JsonTree.text(schema)));
        boolean hasList = schema != null && hasList(schema);
        var tokens = items.parallel().mapToLong(item -> kind.tokens(question, DocumentLength.tokens(item), hasList));
        try (var threads = new ForkJoinPool(THREADS)) {
            return DefaultBudget.of(candidates, threads.submit(tokens::sum).join());
        }
    }

    private static boolean hasList(JsonNode schema) {
        return "array".equals(schema.textValue()) || schema.valueStream().anyMatch(MeasuredBudget::hasList);
    }
}
