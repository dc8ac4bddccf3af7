package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.EarlierReading;
import io.claudeflow.swarm.documents.KeptWarnings;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a run's files that depends on its item: the item's data, its share of the inputs, and a result that can be reused. */
public final class ItemRun {
    private static final int MAX_NAME_BYTES = 300;
    private static final Pattern ASKS_FOR_NAME = Pattern
            .compile("(?i)(file|document).?s?.?name|name of \\w+ (file|document)|(?<![a-z])(path|folder|directory)");
    /** All items of a task have the same question. */
    private static final LruCache<String, Boolean> NAME_QUESTIONS = new LruCache<>(8);

    private final Assign assign;
    private final ItemSettings settings;
    private final InputSources sources;
    private final ArchiveClient memory;
    private final RunOutput output;
    private final ItemReadings readings;
    private @Nullable StepItem item;
    private @Nullable FileVersion ownFile;
    private ItemCache.AnsweringModel model;
    private boolean namesInput;
    private boolean reused;
    private String sharedDigest = "";
    private List<String> sameContent = List.of();
    private @Nullable List<String> keptDoubts;
    private final List<String> readingDoubts = new ArrayList<>();
    private @Nullable DocumentReader documents;

    ItemRun(Assign assign, InputSources sources, ArchiveClient memory, RunOutput output) {
        this.assign = assign;
        this.sources = sources;
        this.memory = memory;
        this.output = output;
        settings = ItemSettings.of(assign.getAgentFields());
        model = sources.items().model;
        readings = new ItemReadings(memory, assign.getStep().getTaskUid(), assign.getFresh(), output);
    }

    /** Names the model that the task has selected in place of the agent's own. Call it before the step starts. */
    public void answeredBy(AgentModel selected) {
        model = ItemCache.AnsweringModel.of(selected);
    }

    /** Names the reader from which a model will get the item's document. Call it before the step looks for a kept result. */
    public void readBy(DocumentReader reader) {
        documents = reader;
        if (keepsReadings()) {
            reader.keepIn(readings);
        }
    }

    /** A task without sources leaves no text of its documents in the shared memory. */
    public boolean keepsReadings() {
        return reuses() && settings.looksUp();
    }

    /** Use it only if the step {@link #keepsReadings}. */
    public ItemReadings readings() {
        return readings;
    }

    /** Whether the step has found a kept result. */
    public boolean isReused() {
        return reused;
    }

    /** A task may also set the variable ITEM itself. */
    public boolean isItem() {
        return assign.containsEnvironment(AgentVariables.ITEM) && !StepKey.isOfVote(assign.getStep().getPath())
                && assign.getLabel().contains("/");
    }

    /** See {@link LateRows}. */
    public boolean isLateRow() {
        return LateRows.include(assign);
    }

    /** Whether it is a document or a row of {@code swarm extract}. */
    public boolean isOfExtract() {
        return isItem() && settings.extracts();
    }

    public boolean reuses() {
        return isItem() && settings.reuse() != null;
    }

    /** Whether a retry wants a new result, even if one is kept. */
    public boolean isFresh() {
        return assign.getFresh();
    }

    /** Null: the step has no item. */
    public @Nullable StepItem item() throws IOException {
        if (item == null && assign.containsEnvironment(AgentVariables.ITEM)) {
            var data = settings.each().data();
            item = StepItem.read(assign.getEnvironmentOrThrow(AgentVariables.ITEM), settings.each(),
                    data == null ? Collections.emptyNavigableMap() : sources.upload(data));
        }
        return item;
    }

    public ItemSettings.Each settings() {
        return settings.each();
    }

    /** What a model is told of another item: its path or its text, of which a long one has only its number and its beginning. */
    public String shownName(String name) throws IOException {
        var upload = settings.each().data();
        if (upload == null) {
            return name;
        }
        var other = StepItem.read(name, settings.each(), sources.upload(upload));
        var head = new String(other.data().head(MAX_NAME_BYTES), StandardCharsets.UTF_8);
        return other.file() != null ? head : name + ": " + head + (other.data().size() > MAX_NAME_BYTES ? "…" : "");
    }

    /** Whether the item has a file that the inputs lack. Call it after {@link RunFiles#base}. */
    public boolean bringsFile() {
        return ownFile != null && !namesInput;
    }

    /** The path of the file that other items do not get; null: there is none. Call it after {@link #select}. */
    @Nullable
    String ownPath() {
        return item != null && (item.file() != null || namesInput && settings.isolated() != null) ? item.text() : null;
    }

    /** The inputs that this step gets. */
    NavigableMap<String, FileVersion> select(NavigableMap<String, FileVersion> inputs) throws IOException {
        var own = isItem() ? item() : null;
        if (own == null || settings.isolated() == null && settings.reuse() == null && own.file() == null) {
            return inputs;
        }
        var path = Objects.toString(own.text(), "");
        namesInput = inputs.containsKey(path);
        ownFile = own.file() == null ? inputs.get(path) : own.file();
        // The items of another subtask may be no files at all.
        var isolated = namesInput ? settings.isolated() : null;
        var shared = sources.items().shared(assign.getStep().getTaskUid(), isolated, settings, inputs);
        sharedDigest = shared.digest();
        sameContent = shared.sameContent().getOrDefault(path, List.of());
        if (isolated == null && own.file() == null) {
            return inputs;
        }
        var selected = new TreeMap<String, FileVersion>();
        shared.paths().forEach(name -> selected.put(name, Objects.requireNonNull(inputs.get(name))));
        if (ownFile != null) {
            selected.put(path, ownFile);
        }
        return selected;
    }

    /** @param values the variables, and the results of earlier steps under the names of their variables */
    Optional<String> keptResult(Map<String, String> values, @Nullable String setup, Changes earlier)
            throws IOException {
        var variables = new TreeMap<>(values);
        variables.keySet().removeAll(Set.of(AgentVariables.ITEM, AgentVariables.LAST_FAILURE));
        // A script gets the list that it is an item of. If it does not read that, a longer list changes nothing for it.
        assign.getInputsList()
                .stream()
                .filter(input -> input.getListsItems() && !input.getRequired())
                .map(Input::getVariable)
                .forEach(variables::remove);
        var question = Arrays.asList(ownFile == null ? null : ownFile.digest(), sharedDigest,
                ItemCache.digest(earlier.archive()),
                assign.hasLlm(), assign.getScript(), assign.getLlm().getAnswer(), tools(),
                new TreeMap<>(assign.getParametersMap()), variables, setup, model.settings());
        var form = isConvertedMarkup() ? " as Markdown" : "";
        var keys = identities().stream()
                .map(identity -> Sha256
                        .hex(Json.write(Stream.concat(Stream.of(identity), question.stream()).toList()) + form))
                .toList();
        var document = documentWithNewReading();
        var changed = documentWithChangedReading();
        // Under a key of its own, the result of each release can be told from that of the release before it.
        var keysOf050 = document == null ? keys : derived(keys, " as it looks");
        var keysOf060 = changed == null ? keysOf050 : derived(keysOf050, " as it is shown");
        var text = textDigest();
        var ownKeys = text.isEmpty() ? keysOf060 : derived(keysOf060, " with the text " + text);
        boolean inParts = isReadInParts(values);
        var answers = new KeptAnswers(memory, Objects.requireNonNull(settings.reuse()),
                one -> !inParts || one.warnings().stream().noneMatch(KeptWarnings::saysPromptWasCut));
        // A document that was read before most likely has a result under today's key.
        var kept = readings.hasFound() ? answers.first(ownKeys.subList(0, 1)) : Optional.<ItemSettings.Kept>empty();
        if (kept.isEmpty() && !assign.getFresh()) {
            var keysOf040 = document != null && EarlierReading.mayBeUnchanged(fileName(), document)
                    ? keys
                    : List.<String>of();
            answers.prefetch(Stream.of(ownKeys, keysOf060, keysOf050, keysOf040).flatMap(List::stream).toList());
            kept = answers.first(ownKeys);
            if (kept.isEmpty()) {
                kept = answers.first(keysOf060);
                kept = kept.isPresent() ? kept : findBefore060(answers, keysOf040, keysOf050, changed);
                if (kept.isPresent() && !text.isEmpty()) {
                    adopt(kept.get(), ownKeys.getFirst());
                }
            }
        }
        if (kept.isEmpty()) {
            output.keepForReuse(ownKeys.getFirst());
            return Optional.empty();
        }
        kept.get().warnings().forEach(output::warn);
        output.reused();
        reused = true;
        keptDoubts = kept.get().doubts();
        return Optional.of(kept.get().result());
    }

    private static List<String> derived(List<String> keys, String suffix) {
        return keys.stream().map(key -> Sha256.hex(key + suffix)).toList();
    }

    /** Keeps the result of an earlier release under today's key, unless that release has misread the document. */
    private void adopt(ItemSettings.Kept earlier, String key) throws IOException {
        EarlierReading
                .warningIfMisread(fileName(), Objects.requireNonNull(ownFile), readingOptions(), earlier.warnings(),
                        memory::wanted)
                .ifPresent(readingDoubts::add);
        if (readingDoubts.isEmpty()) {
            output.keepForReuse(key);
        }
    }

    /**
     * Looks for a result of release 0.5.0 or 0.4.0.
     *
     * @param changed see {@link #documentWithChangedReading}
     */
    private Optional<ItemSettings.Kept> findBefore060(KeptAnswers answers, List<String> keysOf040,
            List<String> keysOf050, @Nullable FileVersion changed) throws IOException {
        var name = fileName();
        var kept = answers.first(keysOf050);
        if (kept.isEmpty()) {
            kept = answers.first(keysOf040)
                    .flatMap(old -> EarlierReading
                            .warningsIfUnchanged(name, Objects.requireNonNull(ownFile), memory::wanted)
                            .map(warnings -> new ItemSettings.Kept(old.result(),
                                    Stream.concat(old.warnings().stream(), warnings.stream()).toList(), null)));
        }
        if (kept.isPresent() && changed != null) {
            EarlierReading.warningIfChanged(name, changed, model.context(), memory::wanted)
                    .ifPresent(readingDoubts::add);
        }
        return kept;
    }

    /** A result holds only for the text that its model got, so a release that reads a document differently asks again. Empty: the step reads no text. */
    private String textDigest() throws IOException {
        if (documents == null || ownFile == null || assign.getLlm().getToolsList().contains(LlmSettings.SHELL)) {
            return "";
        }
        try {
            return documents.textDigest(fileName(), ownFile, readingOptions());
        } catch (IOException unreadable) {
            // Without a kept result, the step reports the cause when it builds its prompt.
            return "unreadable";
        }
    }

    private DocumentReader.Options readingOptions() {
        return new DocumentReader.Options(model.takesPdf(), Boolean.TRUE.equals(settings.each().raw()), 0);
    }

    /** Why the result that the step has reused is to check, if an earlier release has read its document differently. */
    public List<String> readingDoubts() {
        return readingDoubts;
    }

    /** The {@link ItemSettings.Kept#doubts} of the result that the step has reused. */
    public @Nullable List<String> keptDoubts() {
        return keptDoubts;
    }

    /**
     * What stands for the item in the keys of its result. A new result is kept under the first one. For a document of {@code swarm extract} that is only its
     * extension, so that it may be renamed. Release 0.5.0 has used its name, which may also have been that of a duplicate.
     */
    private List<String> identities() throws IOException {
        var own = Objects.requireNonNull(item());
        var identities = new LinkedHashSet<String>();
        if (settings.extractsDocuments() && assign.hasLlm() && namesInput
                && !asksForName(assign.getScript() + "\n" + assign.getLlm().getAnswer())) {
            identities.add(anyName(Objects.toString(own.text(), "")));
            sameContent.forEach(other -> identities.add(anyName(other)));
            identities.add(own.data().digest());
            sameContent.forEach(other -> identities.add(Sha256.hex(other)));
        }
        identities.add(own.data().digest());
        return List.copyOf(identities);
    }

    private static boolean asksForName(String question) {
        return NAME_QUESTIONS.find(question).orElseGet(() -> {
            boolean asks = ASKS_FOR_NAME.matcher(question).find();
            NAME_QUESTIONS.put(question, asks);
            return asks;
        });
    }

    private static String anyName(String path) {
        int dot = path.lastIndexOf('.');
        return "*" + (dot > path.lastIndexOf('/') ? path.substring(dot).toLowerCase(Locale.ROOT) : "");
    }

    /** The item's file, if a model may get something else of it than in release 0.4.0. Its results then have another key. */
    private @Nullable FileVersion documentWithNewReading() throws IOException {
        return assign.hasLlm() && ownFile != null && !assign.getLlm().getToolsList().contains(LlmSettings.SHELL)
                && EarlierReading.mayDiffer(fileName(), ownFile,
                        model.takesPdf(), Boolean.TRUE.equals(settings.each().raw())) ? ownFile : null;
    }

    /** The item's file, if a model may get something else of it than in release 0.5.0. */
    private @Nullable FileVersion documentWithChangedReading() throws IOException {
        return assign.hasLlm() && ownFile != null && !assign.getLlm().getToolsList().contains(LlmSettings.SHELL)
                && EarlierReading.mayHaveChanged(fileName(), ownFile, model.takesPdf(),
                        Boolean.TRUE.equals(settings.each().raw()), model.context()) ? ownFile : null;
    }

    private String fileName() throws IOException {
        return Objects.toString(Objects.requireNonNull(item()).text(), "");
    }

    /** If the data that all items share is the longer part of a prompt, that is still cut, and another run would give nothing better. */
    private boolean isReadInParts(Map<String, String> values) throws IOException {
        long shared = Stream.concat(values.values().stream(), assign.getParametersMap().values().stream())
                .mapToLong(String::length)
                .sum();
        return !Boolean.TRUE.equals(settings.each().cut())
                && (ownFile == null ? Objects.requireNonNull(item()).data() : ownFile).size() > shared;
    }

    /** With each.raw, and in release 0.3.0, a model gets such a file unchanged, so that those results have another key. */
    private boolean isConvertedMarkup() throws IOException {
        return assign.hasLlm() && ownFile != null && !Boolean.TRUE.equals(settings.each().raw())
                && !assign.getLlm().getToolsList().contains(LlmSettings.SHELL)
                && DocumentKind.isMarkup(fileName(), ownFile);
    }

    /** A coordinator gets the tool tasks if the task names none, and a result must not depend on which agent has looked for it. */
    private List<String> tools() {
        var tools = assign.getLlm().getToolsList().stream().sorted().toList();
        return tools.equals(List.of(LlmSettings.TASKS)) ? List.of() : tools;
    }
}
