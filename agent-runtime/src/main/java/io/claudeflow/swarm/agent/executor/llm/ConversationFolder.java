package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.shell.ModelShell;
import io.claudeflow.swarm.agent.llm.Conversation;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.SavedFolder;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The folder of one attempt of a conversation. It is unpacked when a tool first needs it, and saved after each call that has changed it. */
final class ConversationFolder implements Closeable {
    private static final int NAMED_PATHS = 10;
    private static final int MAX_EMPTY_FOLDERS = 50;

    private final Opener opener;
    private final StepRequest request;
    private final RunFiles files;
    private final Conversation conversation;
    private final RunOutput output;
    private final Changes restored;
    private volatile @Nullable ModelShell shell;
    private @Nullable WorkingCopy copy;
    private WorkingCopy.@Nullable State saved;
    /** The checkpoint refers to it until the entry after a call is stored. */
    private @Nullable SavedFolder replaced;
    /** What the model has to be told with the next output. */
    private String note = "";

    interface Opener {
        ModelShell open() throws IOException;
    }

    /** Throws NoAnswerException if the files of the checkpoint are lost. */
    ConversationFolder(Opener opener, StepRequest request, RunFiles files, Conversation conversation,
            RunOutput output) throws IOException {
        this.opener = opener;
        this.request = request;
        this.files = files;
        this.conversation = conversation;
        this.output = output;
        var last = conversation.folder();
        try {
            restored = last == null ? files.firstChanges() : files.savedFolders().read(last);
        } catch (IOException e) {
            if (e.getCause() instanceof FileNotFoundException) {
                throw new NoAnswerException("the files of the conversation are no longer in the shared memory");
            }
            throw e;
        }
        if (last != null && last.unsaved()) {
            if (files.workspace().hasFiles()) {
                throw new NoAnswerException("the conversation cannot go on without " + last.missing());
            }
            output.warn("the conversation went on without " + last.missing());
        }
        if (last != null && !last.missing().isEmpty()) {
            note = "[The folder was restored before this call, without " + last.missing() + ".]\n";
        } else if (last == null && !files.continued().isEmpty()) {
            note = "[The folder was restored for this message. Check your files: ignored ones, $HOME and $TMPDIR are gone.]\n";
        }
    }

    private ModelShell shell() throws IOException {
        var _ = copy();
        return Objects.requireNonNull(shell);
    }

    Path work() throws IOException {
        return shell().work();
    }

    /** The working directory, as the model's commands see it. */
    Path shownWork() throws IOException {
        return shell().shownWork();
    }

    /** Call it before the model is asked, so that a set-up that fails costs no tokens. */
    void prepareShell() throws IOException {
        var _ = copy(true);
    }

    Tool.Output run(String command, Duration timeout, int maxOutput) {
        return use(() -> shell().run(command, timeout, maxOutput - note.length()));
    }

    /** Any thread. */
    void kill(String reason) {
        Optional.ofNullable(shell).ifPresent(running -> running.kill(reason));
    }

    WorkingCopy copy() throws IOException {
        return copy(false);
    }

    /** The set-up runs before the model's changes are restored, as it did in the first attempt. */
    private WorkingCopy copy(boolean forCommands) throws IOException {
        if (copy == null) {
            var created = opener.open();
            shell = created;
            copy = files.checkOut(created.work().toRealPath(), request.inputs().borrowed());
            if (forCommands) {
                created.prepare(copy);
                if (!copy.installed().isEmpty() && conversation.all(Entry.Called.class).findAny().isPresent()) {
                    note += "[Your edits were kept, but git's stashes and commits, the packages that you installed and your background processes are gone.]\n";
                }
            }
            restored.applyTo(copy.folder());
            for (var empty : Optional.ofNullable(conversation.folder())
                    .map(SavedFolder::emptyFolders)
                    .orElse(List.of())) {
                Files.createDirectories(copy.folder().resolve(empty));
            }
            saved = files.state(copy);
        }
        return copy;
    }

    /** A tool's work in the folder. */
    interface Work {
        Tool.Output run() throws IOException;
    }

    /** Runs it and saves the folder. Throws UncheckedIOException if the attempt cannot go on. */
    Tool.Output use(Work work) {
        try {
            var before = copy();
            var result = work.run();
            var text = note + result.text();
            note = "";
            save(before);
            return new Tool.Output(text, result.error());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** If that fails, the folder stays as it is. Only an attempt after this one would miss something. */
    private void save(WorkingCopy folder) {
        var last = conversation.folder();
        try {
            var state = files.state(folder);
            state.ignored().addAll(shell().usedBesideWork());
            state.emptyFolders().stream().skip(MAX_EMPTY_FOLDERS).forEach(state.ignored()::add);
            if (!state.equals(saved)) {
                discardReplaced();
                var ignored = state.ignored().stream().limit(NAMED_PATHS).collect(Collectors.joining(", "));
                conversation.folder(files.savedFolders()
                        .save(folder.changes(state),
                                state.emptyFolders().stream().limit(MAX_EMPTY_FOLDERS).toList(),
                                ignored.isEmpty() ? "" : "ignored files such as " + ignored)
                        .withPassed(last == null ? null : last.passed()));
                replaced = last == null || last.sharesArchiveWithPassed() ? null : last;
                saved = state;
            }
        } catch (IOException e) {
            if (!files.wanted()) {
                // The step is being stopped, so this call must not count as done.
                throw new UncheckedIOException(e);
            }
            saved = null;
            output.say("the files would not survive a pause or a crash: " + e.getMessage());
            conversation.folder(new SavedFolder(last == null ? null : last.archive(),
                    last == null ? null : last.inline(), List.of(),
                    "the latest changes of its files, which could not be saved: " + e.getMessage(),
                    last == null ? null : last.passed(), true));
        }
    }

    private void discardReplaced() throws IOException {
        if (replaced != null) {
            files.savedFolders().discard(replaced);
            replaced = null;
        }
    }

    /** Whether the patch would have anything beyond the one that the task continues. */
    boolean hasNewChanges() throws IOException {
        return (copy != null || !restored.isEmpty()) && files.hasNewChanges(copy());
    }

    /** Which code the patch would drop without a reason. It continues the words "the patch". */
    Optional<String> droppedCode() throws IOException {
        return files.workspace().hasFiles() && (copy != null || !restored.isEmpty())
                ? files.droppedCode(copy())
                : Optional.empty();
    }

    /** Stores the artifacts and the changes, once the model has answered. */
    void store() throws IOException {
        discardReplaced();
        if (copy != null || !restored.isEmpty()) {
            shell().endProcesses();
            shell().warnOfEditsOutside();
            files.store(copy(), request.fields().protect());
        }
    }

    @Override
    public void close() throws IOException {
        var created = shell;
        if (created != null) {
            created.close();
        }
    }
}
