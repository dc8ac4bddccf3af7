package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.artifact.RunArtifacts;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.workspace.conflict.Conflicts;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileTimes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.files.StepMerge;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of one run, which starts with the inputs and with the changes and artifacts of earlier steps. Used on the run's virtual thread. */
public final class RunFiles implements AutoCloseable {
    static final String ADVICE = "; write temporary files to $TMPDIR, or list them in a .swarmignore";

    private final StepKey key;
    private final String taskName;
    private final Workspace workspace;
    private final List<String> earlierSubtasks;
    private final List<String> artifactPaths;
    private final boolean isConversation;
    private final ArchiveClient memory;
    private final InputSources sources;
    private final RunArtifacts artifacts;
    private final RunOutput output;
    private final ItemRun items;
    private PatchReports reports;
    private final StepSecrets secrets;
    private final TurnFiles turn;
    private final Changes earlier = new Changes();
    private List<StoredArchive> earlierArchives = List.of();
    private List<String> droppedEdits = List.of();
    private NavigableMap<String, FileVersion> inputs = Collections.emptyNavigableMap();
    private @Nullable NavigableMap<String, FileVersion> base;

    public RunFiles(StepKey key, Assign assign, ArchiveClient memory, InputSources sources, RunOutput output) {
        this.key = key;
        taskName = assign.getName();
        this.memory = memory;
        this.sources = sources;
        this.output = output;
        workspace = Workspace.of(assign.getWorkspace());
        earlierSubtasks = assign.getArtifactSourcesList();
        isConversation = assign.hasLlm();
        secrets = new StepSecrets(key.taskUid(), isConversation || StepKey.isOfVote(key.path()), output);
        items = new ItemRun(assign, sources, memory, output);
        turn = new TurnFiles(key, assign.getLlm(), memory, sources);
        artifactPaths = assign.getArtifactsList();
        artifacts = new RunArtifacts(memory, key, assign.getArtifactsList(), earlierSubtasks, output);
        reports = PatchReports.of(assign, output, turn);
        if (key.path().equals(StepKey.BASELINE_AGAIN)) {
            output.repeatsStep();
        }
    }

    public Workspace workspace() {
        return workspace;
    }

    public StepSecrets secrets() {
        return secrets;
    }

    public TurnFiles turn() {
        return turn;
    }

    public ItemRun items() {
        return items;
    }

    /** The result of an earlier run of the same item with the same work. If there is none, the result of this run will be kept. */
    public Optional<String> keptResult(Map<String, String> variables, @Nullable String setup) throws IOException {
        var _ = base();
        return items.keptResult(variables, setup, earlier);
    }

    /** False once the step is stopped. */
    public boolean wanted() {
        return memory.wanted();
    }

    /** Whether the task has inputs or artifacts. */
    public boolean declared() {
        return workspace.hasFiles() || hasArtifacts();
    }

    public boolean hasArtifacts() {
        return !artifactPaths.isEmpty();
    }

    public List<String> artifactPaths() {
        return artifactPaths;
    }

    /** The inputs with the merged changes of earlier steps, or a MergeConflictException. Nothing is unpacked for this. */
    public NavigableMap<String, FileVersion> base() throws IOException {
        if (base == null) {
            inputs = items.select(sources.read(workspace.inputs()));
            secrets.searchInputs(inputs, items.ownPath());
            reports = reports.with(Conflicts.in(inputs));
            inputs = merge().workingFiles(inputs);
            var files = inputs;
            var merge = new StepMerge("swarm task diff " + taskName);
            earlierArchives = earlierChanges();
            for (var archive : earlierArchives) {
                merge.add(archive.stepOption(), Changes.of(sources.stored(archive)));
            }
            earlier.add(merge.changes());
            if (isBaseline()) {
                earlier.add(Changes.of(continued()));
            } else if (key.path().startsWith(StepKey.INVALID)) {
                CheckInputs.invalidate(earlier);
            } else if (key.path().startsWith(StepKey.PROOF)) {
                output.testFiles(CheckInputs.removeFix(earlier, Changes.of(continued())));
            }
            if (!earlier.isEmpty()) {
                files = new TreeMap<>(files);
                files.keySet().removeAll(earlier.before().keySet());
                files.putAll(earlier.after());
            }
            base = files;
        }
        return base;
    }

    /** The path of the step that this run belongs to. */
    public String step() {
        return key.path();
    }

    /** The inputs without any changes, if they are from a git repository. Call it after {@link #base}. */
    public Optional<Map<String, FileVersion>> commit() {
        return sources.fromRepository() ? Optional.of(inputs) : Optional.empty();
    }

    /** What a model has to know about the inputs. Call it after {@link #base}. */
    public List<String> notesForModel() {
        return Stream.concat(sources.notesForModel().stream(), merge().notesForModel().stream()).toList();
    }

    /** The conflicts of a merge that has stopped in the user's files. Call it after {@link #base}. */
    public Conflicts merge() {
        return reports.merge();
    }

    /** A finding for each of those conflicts that the folder begins with. Call it after {@link #base}. */
    public List<String> conflictsLeft() throws IOException {
        return merge().leftBy(earlier, inputs);
    }

    /** The files that earlier steps have changed, or, for a check, those that its candidate has changed. Call it after {@link #base}. */
    public NavigableSet<String> changedEarlier() {
        return earlier.paths();
    }

    /** The changes of earlier steps, or for a check those of its candidate. Call it after {@link #base}. */
    Changes earlier() {
        return earlier;
    }

    /** Whether the folder begins without anything that another step has produced. Call it after {@link #base}. */
    public boolean unchanged() {
        return earlier.isEmpty() && !getsArtifacts();
    }

    boolean getsArtifacts() {
        return !earlierSubtasks.isEmpty() && hasArtifacts();
    }

    /** The archives of {@link #earlier}. */
    List<StoredArchive> earlierArchives() {
        return earlierArchives;
    }

    private List<StoredArchive> earlierChanges() throws IOException {
        if (!workspace.hasFiles() || earlierSubtasks.isEmpty() && !isCheck()) {
            return List.of();
        }
        var candidate = StoredArchive.step(isCheck() ? StepKey.checkedBy(key.path()) : key.path());
        return memory.list(key.taskUid(), "changes=true&of=" + String.join(",", earlierSubtasks))
                .stream()
                .filter(archive -> !isCheck() || archive.producer().equals(candidate))
                .toList();
    }

    public boolean isCheck() {
        return key.path().startsWith(StepKey.CHECK);
    }

    /** Whether this is the baseline or its repetition. */
    public boolean isBaseline() {
        return key.path().equals(StepKey.BASELINE) || key.path().equals(StepKey.BASELINE_AGAIN);
    }

    /** For a check: what its candidate has added to the changes of the task that this one continues, and to the sides of a merge. Call it after {@link #base}. */
    public Changes checkedPatch() throws IOException {
        return merge().ownWork(earlier.since(Changes.of(continued())));
    }

    /** The upload of {@code spec.continues}; empty if this step continues nothing. */
    public Map<String, FileVersion> continued() throws IOException {
        var upload = workspace.continues();
        return upload == null || key.path().startsWith(StepKey.SUB) ? Map.of() : sources.upload(upload);
    }

    /** Fills an empty folder, which is given as a real path. */
    public WorkingCopy checkOut(Path work, @Nullable Borrowed borrowed) throws IOException {
        var copy = unpack(work, base(), times(borrowed));
        artifacts.fetch(work);
        if (isConversation || workspace.hasFiles()) {
            copy.begin(state(copy));
        }
        return copy;
    }

    /** Call it after {@link #base}. */
    public FileTimes times(@Nullable Borrowed borrowed) {
        return new FileTimes(Optional.ofNullable(borrowed).map(Borrowed::timeRanks).orElse(Map.of()),
                earlier.after().keySet());
    }

    WorkingCopy unpack(Path work, NavigableMap<String, FileVersion> files, FileTimes times) throws IOException {
        var copy = new WorkingCopy(new Folder(work), files, times);
        for (var empty : sources.emptyFolders()) {
            if (earlier.after().keySet().stream().noneMatch(file -> (empty + "/").startsWith(file + "/"))) {
                Files.createDirectories(copy.folder().resolve(empty));
            }
        }
        return copy;
    }

    /** For a folder that has the inputs already. */
    public void fetchArtifacts(Path work) throws IOException {
        artifacts.fetch(work);
    }

    /** Writes the changes of earlier steps. */
    public void writePatch(Path file) throws IOException {
        try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
            new PatchWriter(out, "").write(earlier);
        }
    }

    /**
     * Stores the artifacts and changes of a step. If the task has no inputs, changes are stored only for the conversation of the task's own step, and
     * a failure to store them is only a warning.
     */
    public void store(WorkingCopy copy, @Nullable List<String> protect) throws IOException {
        if (!owner().equals(key.taskUid())) {
            droppedEdits = workspace.hasFiles()
                    ? copy.changesWithout(Set.of()).paths().stream().limit(OutputLimits.MAX_ELEMENTS).toList()
                    : List.of();
            return;
        }
        artifacts.store(copy.folder().root());
        reports.warnOfUnusedPatterns(Objects.requireNonNullElse(protect, List.of()), inputs.keySet());
        boolean required = workspace.hasFiles() && !isCheck() && !key.path().equals(StepKey.EXIT);
        try {
            if (required
                    || isConversation && memory.available() && key.path().isEmpty()) {
                var artifactFiles = artifacts.find(copy.folder().root());
                var changes = copy.changesWithout(artifactFiles);
                if (isConversation || output.hasCalledModel()) {
                    MaskedEdits.restore(changes, output.mask().and(output.fileSecrets()));
                }
                var forbidden = changes.withoutReminders()
                        .paths()
                        .stream()
                        .filter(FolderScan.matcher(Objects.requireNonNullElse(protect, List.of())))
                        .findFirst();
                if (forbidden.isPresent()) {
                    throw ProtectedFileException.of(forbidden.get());
                }
                reports.warnOfSetupChanges(changes, copy);
                reports.warnOfDroppedEdits(copy, artifactFiles);
                storeChanges(changes, Objects.requireNonNullElse(protect, List.of()));
            }
        } catch (ProtectedFileException e) {
            throw e;
        } catch (IOException e) {
            if (required) {
                throw new IOException(e.getMessage() + ADVICE, e);
            }
            output.warn("the files of the conversation were not kept for swarm task diff: " + e.getMessage());
        }
    }

    /** The first few files that a delegated task has changed in its copy of the inputs. These edits are discarded. Call it after {@link #store}. */
    public List<String> droppedEdits() {
        return droppedEdits;
    }

    /** Stores changes that need no working copy. Call it after {@link #base}. */
    public void storeChanges(Changes changes, List<String> protect) throws IOException {
        if (items.reuses()) {
            if (!changes.isEmpty()) {
                output.warn("its changes of files are not kept, because reuse keeps only results" + ADVICE);
            }
            return;
        }
        reports.warnOfContent(changes, workspace, inputs);
        var upload = memory.upload(key.taskUid(), StoredArchive.CHANGES + StoredArchive.step(key.path()), key.attempt(),
                workspace.hasFiles() ? output::warn : _ -> {});
        if (changes.isEmpty()) {
            // This frees what an earlier attempt has stored.
            var _ = key.attempt() > 1 ? upload.complete() : null;
            return;
        }
        ZipFiles.write(key.path().startsWith(StepKey.CANDIDATE)
                ? ReviewText.archive(changes, output.mask())
                : changes.archive(), upload);
        var stored = upload.complete();
        output.stored(DataPiece.Kind.CHANGES, Objects.requireNonNull(stored.digest()), stored.bytes());
        if (StepKey.makesPatch(key.path()) && !changes.sameAs(firstChanges())) {
            reports.describe(changes, Changes.of(continued()), protect, inputs.keySet());
        }
    }

    /** The changes that a model's files begin with: those that an earlier turn has handed on, or else those of {@link #continued}. */
    public Changes firstChanges() throws IOException {
        return turn.handedOn().orElse(Changes.of(continued()));
    }

    /** Whether the copy has changes other than artifacts and {@link #firstChanges}. */
    public boolean hasNewChanges(WorkingCopy copy) throws IOException {
        return !copy.changesWithout(artifacts.find(copy.folder().root())).sameAs(firstChanges());
    }

    /** Which code of the inputs the copy has lost, although the task does not concern that code. It continues the words "the patch". */
    public Optional<String> droppedCode(WorkingCopy copy) throws IOException {
        return reports.droppedCode(
                copy.changesWithout(artifacts.find(copy.folder().root())).since(Changes.of(continued())));
    }

    /** Returns the state of a folder that a checkpoint keeps. It includes artifacts even if git ignores them. */
    public WorkingCopy.State state(WorkingCopy copy) throws IOException {
        return copy.state(artifacts.find(copy.folder().root()));
    }

    public SavedFolders savedFolders() {
        return new SavedFolders(key, memory, sources);
    }

    public StepChanges stepChanges() {
        return new StepChanges(key.taskUid(), memory, sources);
    }

    private String owner() {
        return AttemptLog.owner(key.taskUid());
    }

    /** Closes it together with these files. */
    public void closeLater(Closeable held) {
        sources.closeLater(held);
    }

    @Override
    public void close() {
        sources.close();
    }
}
