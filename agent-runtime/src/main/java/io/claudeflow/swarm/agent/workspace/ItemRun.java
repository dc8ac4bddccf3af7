package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.files.Changes;
import io.claudeflow.swarm.agent.files.FileVersion;
import io.claudeflow.swarm.agent.files.Folder;
import io.claudeflow.swarm.agent.files.PristineFolder;
import io.claudeflow.swarm.agent.files.WorkingCopy;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The part of a run's files that depends on its item: the item's data, its share of the inputs, and a result that can be reused. */
public final class ItemRun {
    /** Fewer files are unpacked about as fast as their changes are undone. */
    private static final int MIN_SPARE_FILES = 8;

    private final Assign assign;
    private final ItemSettings settings;
    private final InputSources sources;
    private final ArchiveClient memory;
    private final RunOutput output;
    private @Nullable StepItem item;
    private @Nullable FileVersion ownFile;
    private boolean namesInput;
    private String sharedDigest = "";
    private @Nullable PristineFolder pristine;

    ItemRun(Assign assign, InputSources sources, ArchiveClient memory, RunOutput output) {
        this.assign = assign;
        this.sources = sources;
        this.memory = memory;
        this.output = output;
        settings = ItemSettings.of(assign.getAgentFields());
    }

    /** A task may also set the variable ITEM itself. */
    public boolean isItem() {
        return assign.containsEnvironment(AgentVariables.ITEM) && !StepKey.isOfVote(assign.getStep().getPath())
                && assign.getLabel().contains("/");
    }

    public boolean reuses() {
        return isItem() && settings.reuse() != null;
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

    /** Whether the item has a file that the inputs lack. Call it after {@link RunFiles#base}. */
    public boolean bringsFile() {
        return ownFile != null && !namesInput;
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
        var shared = sources.items().shared(assign.getStep().getTaskUid(), isolated, reuses(), inputs);
        sharedDigest = shared.digest();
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
        var key = Sha256.hex(Json.write(Arrays.asList(Objects.requireNonNull(item()).data().digest(),
                ownFile == null ? null : ownFile.digest(), sharedDigest, ItemCache.digest(earlier.archive()),
                assign.hasLlm(), assign.getScript(), assign.getLlm().getAnswer(), tools(),
                new TreeMap<>(assign.getParametersMap()), variables, setup, sources.items().model)));
        try {
            var kept = memory.get("/v1/memory/" + ItemSettings.REUSE_NAMESPACE + "/" + settings.reuse() + "/" + key,
                    ItemSettings.Kept.class);
            kept.warnings().forEach(output::warn);
            output.reused();
            return Optional.of(kept.result());
        } catch (FileNotFoundException e) {
            output.keepForReuse(key);
            return Optional.empty();
        }
    }

    /** A coordinator gets the tool tasks if the task names none, and a result must not depend on which agent has looked for it. */
    private List<String> tools() {
        var tools = assign.getLlm().getToolsList().stream().sorted().toList();
        return tools.equals(List.of(LlmSettings.TASKS)) ? List.of() : tools;
    }

    /** Fills an empty folder for a script that installs nothing, with the copy of an earlier item if there is one. */
    public WorkingCopy checkOut(RunFiles files, Path work) throws IOException {
        var base = files.base();
        if (!isItem() || base.size() < MIN_SPARE_FILES || settings.isolated() != null
                || Objects.requireNonNull(item()).file() != null || !files.unchanged()) {
            return files.checkOut(work);
        }
        var spare = sources.items().copies.take(assign.getStep().getTaskUid(), work);
        var copy = spare == null
                ? files.checkOut(work)
                : files.adopt(new WorkingCopy(new Folder(work), base, spare.state()));
        pristine = spare == null ? new PristineFolder(copy.folder()) : spare;
        return copy;
    }

    /** Leaves the copy to the next item. Call it when the script's processes have ended, and its files are stored. */
    public void release(RunFiles files, WorkingCopy copy) {
        try {
            if (pristine != null && pristine.restore(copy.folder(), files.base())) {
                sources.items().copies.keep(assign.getStep().getTaskUid(), copy.folder().root(), pristine);
            }
        } catch (IOException e) {
            output.say("the next item unpacks the inputs again: " + e);
        }
    }
}
