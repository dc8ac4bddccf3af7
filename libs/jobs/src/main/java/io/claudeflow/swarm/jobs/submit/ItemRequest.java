package io.claudeflow.swarm.jobs.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.items.ItemPattern;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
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

/**
 * The part of a {@link TaskRequest} for a task that runs its script or prompt once for each of many items.
 *
 * @param each the pattern of the inputs that are items
 * @param texts items that are given as texts
 * @param rows the file whose rows are items
 * @param output the file for the table of the items
 * @param failed whether a copy gets only the items that have not completed in its original
 * @param collected documents or rows that the caller has read already
 * @param sampleOf the number of all items, if the items of this task are only a sample
 */
public record ItemRequest(@Nullable String each, @Nullable Boolean isolate, List<String> texts, @Nullable String rows,
        @Nullable String sheet, @Nullable String output, @Nullable String explode, @Nullable Boolean sources,
        @Nullable String combine, @Nullable Boolean raw, @Nullable Boolean cut, boolean failed,
        @Nullable Integer parallelism, @Nullable Integer sample, @Nullable String reuse, @Nullable ItemList collected,
        @Nullable Integer sampleOf) {
    private static final int MAX_TABLE_BYTES = 64 << 20;

    public ItemRequest {
        texts = List.copyOf(texts);
    }

    /** Collects the fields of a {@link ItemRequest}. One thread uses a builder. */
    public static final class Builder {
        public @Nullable String each;
        public @Nullable Boolean isolate;
        public List<String> texts = List.of();
        public @Nullable String rows;
        public @Nullable String sheet;
        public @Nullable String output;
        public @Nullable String explode;
        public @Nullable Boolean sources;
        public @Nullable String combine;
        public @Nullable Boolean raw;
        public @Nullable Boolean cut;
        public boolean failed;
        public @Nullable Integer parallelism;
        public @Nullable Integer sample;
        public @Nullable String reuse;
        public @Nullable ItemList collected;
        public @Nullable Integer sampleOf;

        public ItemRequest build() {
            return new ItemRequest(each, isolate, texts, rows, sheet, output, explode, sources, combine, raw, cut,
                    failed, parallelism, sample, reuse, collected, sampleOf);
        }
    }

    Builder toBuilder() {
        var copy = new Builder();
        copy.each = each;
        copy.isolate = isolate;
        copy.texts = texts;
        copy.rows = rows;
        copy.sheet = sheet;
        copy.output = output;
        copy.explode = explode;
        copy.sources = sources;
        copy.combine = combine;
        copy.raw = raw;
        copy.cut = cut;
        copy.failed = failed;
        copy.parallelism = parallelism;
        copy.sample = sample;
        copy.reuse = reuse;
        copy.collected = collected;
        copy.sampleOf = sampleOf;
        return copy;
    }

    public boolean given() {
        return collected != null || each != null || rows != null || !texts.isEmpty();
    }

    /** For a task with repositories, where the parallelism applies to the repositories. */
    ItemRequest withoutParallelism() {
        var copy = toBuilder();
        copy.parallelism = null;
        return copy.build();
    }

    /** Throws Invalid for options that do not go together. */
    void check(boolean copies, boolean hasInputs) {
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
    public TableFile outputFile(Caller caller) {
        if (output == null) {
            return null;
        }
        var file = caller.resolve(Path.of(output)).normalize();
        require(rows == null || output.equals(TableFile.STANDARD_OUTPUT)
                || !file.equals(caller.resolve(Path.of(rows)).normalize()),
                "--output would replace the file of --rows; give it another name");
        return new TableFile(file);
    }

    /** A copy keeps the choice of its original, unless the option is given. */
    Explode explodeOf(@Nullable KubeObject original) {
        return explode == null ? Explode.of(original) : new Explode(explode);
    }

    /** What a task keeps about its table. */
    Map<String, String> annotations(@Nullable KubeObject original) {
        var annotations = new HashMap<>(explodeOf(original).annotations());
        if (original != null) {
            annotations.putAll(GivenRules.annotations(GivenRules.of(original)));
        }
        annotations.putAll((collected == null ? Duplicates.NONE : collected.duplicates()).annotations());
        return annotations;
    }

    /** Makes the question of --combine the task's own prompt, which runs after the items even if some have failed. */
    void addCombine(ObjectNode spec, ObjectNode step, String executorOfItems) {
        if (combine != null) {
            spec.put("task", combine).put("executor", "llm");
            step.put("executor", step.path("executor").asText(executorOfItems)).put("optional", true);
        }
    }

    /** The items that the request names; empty if it names none. */
    ItemList read(Caller caller, @Nullable InputFiles files) {
        if (collected != null) {
            return collected;
        } else if (rows == null) {
            return ItemList.of(each == null || files == null
                    ? texts
                    : Stream.concat(texts.stream(), ItemPattern.matching(files, each, caller.listener()::say).stream())
                            .toList());
        }
        Consumer<String> notices = notice -> caller.listener().warn("rows: ", notice);
        var file = caller.resolve(Path.of(rows)).normalize();
        if (reuse != null && files != null && files.origins().contains(file)) {
            caller.listener()
                    .warn(rows
                            + " is also an input of every row, so each change to it runs all rows again; list it in a .swarmignore");
        }
        try {
            var table = InputTable.read(caller.read(rows, MAX_TABLE_BYTES), sheet, ItemList.MAX_ITEMS, notices);
            sayRows(table.rows().size(), table.columns(), caller.listener());
            return ItemList.of(table);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, "--rows " + rows + ": " + e.getMessage(), e);
        }
    }

    public static void sayRows(int count, Map<String, String> columns, Listener listener) {
        listener.say("rows: " + Phrases.counted(count, "row") + " with the columns "
                + String.join(", ", columns.keySet()).replaceAll("\\p{Cc}", " "));
    }

    /** The items of a copy for which the request names none. New inputs are matched with the original's pattern. */
    ItemList ofCopy(KubeApi api, NamedTask original, @Nullable InputFiles files, Listener listener)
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
                listener.warn(original.name()
                        + " has no pattern, so its items stay the same; --each matches the new inputs");
            }
            return ItemList.of(names);
        }
        var matching = ItemPattern.matching(files, pattern, listener::say);
        var isFile = ItemSettings.matcher(pattern);
        var items = failed
                ? names.stream().filter(isFile.negate().or(files.files()::containsKey)).toList()
                : Stream.concat(names.stream().filter(name -> !numbered && !isFile.test(name)), matching.stream())
                        .toList();
        require(!items.isEmpty(), "--failed: the files that have failed are no longer among the inputs");
        return ItemList.of(items);
    }

    /** Uploads the data of the items, and returns the name of the upload; null if they have no data. */
    public static @Nullable String upload(ItemList items, KubeApi api, KubeObject swarm, Listener listener)
            throws InterruptedException {
        if (items.data().isEmpty()) {
            return null;
        }
        try (var memory = Services.memory(api, swarm)) {
            return new Uploader(memory, listener).uploadItems(items.data());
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
    void addTo(ObjectNode spec, ObjectNode step, ItemList items, @Nullable String data) {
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
