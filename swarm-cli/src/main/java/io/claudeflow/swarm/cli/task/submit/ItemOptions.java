package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.jobs.submit.ItemRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code swarm task submit} for a task that runs its script or prompt once for each of many items. */
final class ItemOptions {
    @Option(names = "--each", paramLabel = "GLOB", description = "Run once for each input that matches; quote it. A prompt gets the content of the document or picture, and a script its path in $ITEM.")
    private @Nullable String each;
    @Option(names = "--isolate", negatable = true, description = "With --each: an item gets only its own file and the inputs that do not match, which is much faster. Default: on with --reuse.")
    private @Nullable Boolean isolate;
    @Option(names = "--item", paramLabel = "TEXT", description = "Run once for this item, which a script gets in $ITEM; may be repeated.")
    private List<String> texts = List.of();
    @Option(names = "--rows", paramLabel = "FILE", description = "Run once for each row of a CSV, TSV, Excel or JSON file, which it gets as a JSON object. The result is that table with the answers.")
    private @Nullable String rows;
    @Option(names = "--combine", paramLabel = "PROMPT", description = "Answer this question over the names and answers of all items. That answer is the task's result.")
    private @Nullable String combine;
    @Option(names = "--raw", description = "With --each: a model gets HTML, RTF and mail files unchanged, instead of their text.")
    private @Nullable Boolean raw;
    @Option(names = "--cut", description = "An item that is too long for one request loses its middle, with a warning, instead of being read in parts.")
    private @Nullable Boolean cut;
    @Option(names = "--failed", description = "With --from: only the items that have not completed there.")
    private boolean failed;
    @Option(names = "--parallelism", paramLabel = "N", description = "How many items or repositories may run at once. Default: as many scripts as the agents take, up to 256 calls of a model, and 4 repositories.")
    private @Nullable Integer parallelism;
    @Option(names = "--sample", paramLabel = "N", description = "Run only N items, wait for them, print their rows, and project the tokens and the cost of all.")
    private @Nullable Integer sample;
    @Option(names = "--reuse", paramLabel = "NAME", description = "Keep the items' results under this name for 100 days, and run only the items that are new, changed or have failed.")
    private @Nullable String reuse;

    void fill(ItemRequest.Builder items) {
        items.each = each;
        items.isolate = isolate;
        items.texts = texts;
        items.rows = rows;
        items.combine = combine;
        items.raw = raw;
        items.cut = cut;
        items.failed = failed;
        items.parallelism = parallelism;
        items.sample = sample;
        items.reuse = reuse;
    }
}
