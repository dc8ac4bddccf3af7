package io.claudeflow.swarm.cli.task.table;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.Uploader;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.items.ItemPattern;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.tables.table.InputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The part of a request for a task that runs its script or prompt once for each of many items. */
public final class ItemOptions {
    private static final int MAX_TABLE_BYTES = 64 << 20;

    @Option(names = "--each", paramLabel = "GLOB", description = "Run once for each input that matches; quote it. A prompt gets the content of the document or picture, and a script its path in $ITEM.")
    public @Nullable String each;

    @Option(names = "--isolate", negatable = true, description = "With --each: an item gets only its own file and the inputs that do not match, which is much faster. Default: on with --reuse.")
    public @Nullable Boolean isolate;

    @Option(names = "--item", paramLabel = "TEXT", description = "Run once for this item, which a script gets in $ITEM; may be repeated.")
    public List<String> texts = List.of();

    @Option(names = "--rows", paramLabel = "FILE", description = "Run once for each row of a CSV, TSV, Excel or JSON file, which it gets as a JSON object. The result is that table with the answers.")
    public @Nullable String rows;

    @Option(names = "--sheet", paramLabel = "NAME", description = "With --rows: the sheet of an .xlsx workbook, by its name or number. It is needed if several sheets have rows.")
    public @Nullable String sheet;

    @Option(names = "--output", paramLabel = "FILE", description = "Wait, and write the table of the items to this .csv, .xlsx or .jsonl file; - prints it.")
    public @Nullable String output;

    @Option(names = "--explode", paramLabel = "FIELD", description = "The table gets one row for each element of this array of the answers, which may be a path such as orders.lines; . if the answer is the array.")
    public @Nullable String explode;

    @Option(names = "--sources", negatable = true, description = "Look each value of an answer up in its document or row, without a model. The table says where it was found, and marks the cells to check.")
    public @Nullable Boolean sources;

    @Option(names = "--combine", paramLabel = "PROMPT", description = "Answer this question over the names and answers of all items. That answer is the task's result.")
    public @Nullable String combine;

    @Option(names = "--raw", description = "With --each: a model gets HTML, RTF and mail files unchanged, instead of their text.")
    public @Nullable Boolean raw;

    @Option(names = "--cut", description = "An item that is too long for one request loses its middle, with a warning, instead of being read in parts.")
    public @Nullable Boolean cut;

    @Option(names = "--failed", description = "With --from: only the items that have not completed there.")
    public boolean failed;

    @Option(names = "--parallelism", paramLabel = "N", description = "How many items or repositories may run at once. Default: as many scripts as the agents take, up to 256 calls of a model, and 4 repositories.")
    public @Nullable Integer parallelism;

    @Option(names = "--sample", paramLabel = "N", description = "Run only N items, wait for them, print their rows, and project the tokens and the cost of all.")
    public @Nullable Integer sample;

    @Option(names = "--reuse", paramLabel = "NAME", description = "Keep the items' results under this name for 100 days, and run only the items that are new, changed or have failed.")
    public @Nullable String reuse;

    /** The documents or rows that {@code swarm extract} has read for this task. */
    public @Nullable ItemList collected;

    /** With {@link #sample}: the number of all items, if those of this task are only the sample. */
    public @Nullable Integer sampleOf;

    public boolean given() {
        return collected != null || each != null || rows != null || !texts.isEmpty();
    }

    /** Returns {@code --parallelism} for a task with repositories. It then no longer applies to items. */
    @Nullable
    public Integer takeParallelism() {
        var taken = parallelism;
        parallelism = null;
        return taken;
    }

    /** Throws Invalid for options that do not go together. */
    public void check(boolean copies, boolean hasInputs) {
        require(!failed || copies && !given(),
                "--failed needs --from, and goes with neither --item, --each nor --rows");
        require(each == null || hasInputs, "--each needs --input");
        require(rows == null || each == null && texts.isEmpty(), "--rows goes with neither --each nor --item");
        require(isolate == null || each != null || copies, "--isolate needs --each");
        require(sheet == null || rows != null, "--sheet needs --rows");
        require(raw == null || each != null || copies, "--raw needs --each");
        require(combine == null || !combine.isBlank(), "--combine needs a prompt");
        require(sample == null || sample > 0, "--sample needs a number of at least 1");
    }

    /** Null: the table goes to standard output. Throws Invalid. */
    @Nullable
    public TableFile outputFile(CommandContext context) {
        if (output == null) {
            return null;
        }
        var file = context.resolve(Path.of(output)).normalize();
        require(rows == null || output.equals(TableFile.STANDARD_OUTPUT)
                || !file.equals(context.resolve(Path.of(rows)).normalize()),
                "--output would replace the file of --rows; give it another name");
        return new TableFile(file);
    }

    /** A copy keeps the choice of its original, unless the option is given. */
    public Explode explode(@Nullable KubeObject original) {
        return explode == null ? Explode.of(original) : new Explode(explode);
    }

    /** What a task keeps about its table. */
    public Map<String, String> annotations(@Nullable KubeObject original) {
        var annotations = new HashMap<>(explode(original).annotations());
        annotations.putAll((collected == null ? Duplicates.NONE : collected.duplicates()).annotations());
        return annotations;
    }

    /** Makes the question of --combine the task's own prompt, which runs after the items even if some have failed. */
    public void addCombine(ObjectNode spec, ObjectNode step, String executorOfItems) {
        if (combine != null) {
            spec.put("task", combine).put("executor", "llm");
            step.put("executor", step.path("executor").asText(executorOfItems)).put("optional", true);
        }
    }

    /** The items that the options name; empty if they name none. */
    public ItemList read(CommandContext context, @Nullable InputFiles files) {
        if (collected != null) {
            return collected;
        } else if (rows == null) {
            return ItemList.of(each == null || files == null
                    ? texts
                    : Stream.concat(texts.stream(), ItemPattern.matching(files, each, context.terminal()::say).stream())
                            .toList());
        }
        Consumer<String> notices = notice -> context.terminal().warn("rows: ", notice);
        var file = context.resolve(Path.of(rows)).normalize();
        if (reuse != null && files != null && files.origins().contains(file)) {
            context.terminal()
                    .warn(rows
                            + " is also an input of every row, so each change to it runs all rows again; list it in a .swarmignore");
        }
        try {
            var table = InputTable.read(context.read(rows, MAX_TABLE_BYTES), sheet, ItemList.MAX_ITEMS, notices);
            sayRows(table.rows().size(), table.columns(), context.terminal());
            return ItemList.of(table);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, "--rows " + rows + ": " + e.getMessage(), e);
        }
    }

    public static void sayRows(int count, Map<String, String> columns, Terminal terminal) {
        terminal.say("rows: " + Phrases.counted(count, "row") + " with the columns "
                + String.join(", ", columns.keySet()).replaceAll("\\p{Cc}", " "));
    }

    /** The items of a copy for which the options name none. New inputs are matched with the original's pattern. */
    public ItemList ofCopy(KubeApi api, NamedTask original, @Nullable InputFiles files, Terminal terminal)
            throws InterruptedException {
        var spec = Objects.requireNonNull(original.resource()).json().path("spec");
        var names = failed
                ? TaskRuns.unfinishedItems(api, original)
                : spec.path("subtasks").size() == 1
                        ? spec.at("/subtasks/0/items").valueStream().map(JsonNode::asText).toList()
                        : List.<String>of();
        var pattern = spec.at("/each/pattern").asText();
        boolean numbered = spec.path("each").has("data");
        if (files == null || names.isEmpty() || failed && numbered) {
            return ItemList.of(names);
        }
        if (pattern.isEmpty()) {
            if (names.stream().anyMatch(files.files()::containsKey)) {
                terminal.warn(original.name()
                        + " has no pattern, so its items stay the same; --each matches the new inputs");
            }
            return ItemList.of(names);
        }
        var matching = ItemPattern.matching(files, pattern, terminal::say);
        var isFile = ItemSettings.matcher(pattern);
        var items = failed
                ? names.stream().filter(isFile.negate().or(files.files()::containsKey)).toList()
                : Stream.concat(names.stream().filter(name -> !numbered && !isFile.test(name)), matching.stream())
                        .toList();
        require(!items.isEmpty(), "--failed: the files that have failed are no longer among the inputs");
        return ItemList.of(items);
    }

    /** Uploads the data of the items, and returns the name of the upload; null if they have no data. */
    public static @Nullable String upload(ItemList items, KubeApi api, KubeObject swarm, Terminal terminal)
            throws InterruptedException {
        if (items.data().isEmpty()) {
            return null;
        }
        try (var memory = Services.memory(api, swarm)) {
            return new Uploader(memory, swarm, terminal).upload(items.data());
        } catch (SwarmException e) {
            if (items.documents() && items.data().size() == 1 && e.code().equals(Usage.UPLOAD_OVER_LIMIT)) {
                throw new SwarmException(e.code(), "the document " + items.names().getFirst() + " has "
                        + Progress.size(items.data().values().stream().mapToLong(FileVersion::size).sum())
                        + ", which is more than this swarm takes at once. Make it smaller, or give the SwarmCluster"
                        + " more room with spec.artifacts", e);
            }
            throw e;
        }
    }

    /** Adds the items, and the name of the upload with their data, to a spec and its only subtask. */
    public void addTo(ObjectNode spec, ObjectNode step, ItemList items, @Nullable String data) {
        spec.put("reuse", reuse);
        if (items.names().isEmpty()) {
            require(sample == null && parallelism == null && isolate == null,
                    "--sample, --parallelism and --isolate need items: --each, --rows or --item");
            require(output == null && combine == null && cut == null && raw == null,
                    "--output, --combine, --cut and --raw need items: --each, --rows or --item");
            require(explode == null && sources == null, "--explode and --sources need items: --each, --rows or --item");
            return;
        }
        (sample == null ? items.names() : items.sample(sample)).forEach(step.putArray("items")::add);
        if (parallelism != null) {
            step.put("parallelism", parallelism);
        }
        var settings = spec.objectNode()
                .put("pattern", items.documents() ? "**" : each)
                .put("isolate", isolate)
                .put("raw", raw)
                .put("cut", cut)
                .put("sources", sources)
                .put("data", items.documents() ? null : data)
                .removeNulls();
        if (items.documents()) {
            spec.withArrayProperty("inputs").addObject().put("upload", data);
        }
        if (!settings.isEmpty()) {
            spec.set("each", settings);
        }
    }
}
