package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.workspace.ItemInputs;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.files.FileTimes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.PristineFolder;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a step in which the items of one script run one after the other. Undoing the changes of an item is much quicker than creating a folder,
 * unpacking the inputs and deleting all of that. One item at a time uses it. Blocks.
 */
final class ItemFolder {
    private static final String WORK = Layout.WORK + "/";

    private final Key key;
    private StepFolder folder;
    private FileTimes times = new FileTimes(Map.of(), Set.of());
    private @Nullable PristineFolder pristine;
    private @Nullable Path realWorkspace;

    /**
     * Items with equal keys can use the same folder.
     *
     * @param inputs see {@link ItemInputs#key}; null: the task has no files
     */
    record Key(String taskUid, String script, @Nullable Object inputs) {}

    /** @param folder a new one */
    ItemFolder(Key key, StepFolder folder) {
        this.key = key;
        this.folder = folder;
    }

    Key key() {
        return key;
    }

    StepFolder folder() {
        return folder;
    }

    /** False if an earlier item has shared the file that is this item's own one. */
    boolean suits(@Nullable ItemInputs inputs) {
        return pristine == null || inputs == null || inputs.ownPath() == null || !pristine.has(WORK + inputs.ownPath());
    }

    /** Gives the working directory the files of the next item. */
    void fill(@Nullable ItemInputs inputs) throws IOException {
        if (pristine == null) {
            if (inputs != null) {
                times = inputs.files().times(null);
                inputs.writeShared(work(), times);
            }
            Files.setLastModifiedTime(folder.script(), times.of(""));
            pristine = new PristineFolder(new Folder(folder.root()));
        }
        if (inputs != null) {
            var own = inputs.ownPath();
            if (own != null) {
                pristine.lend(WORK + own, Objects.requireNonNull(inputs.all().get(own)), times.of(own));
            }
            inputs.files().fetchArtifacts(work());
        }
    }

    /** Call it when the item's processes have ended. */
    WorkingCopy workingCopy(ItemInputs inputs) throws IOException {
        return Objects.requireNonNull(pristine).workingCopy(Layout.WORK, new Folder(work()), inputs.all());
    }

    /** The working directory as a real path. Only the path of the workspace can have links, so it is resolved once. */
    private Path work() throws IOException {
        if (realWorkspace == null) {
            realWorkspace = folder.root().resolveSibling("").toRealPath();
        }
        return realWorkspace.resolve(folder.root().getFileName()).resolve(Layout.WORK);
    }

    /** Undoes all that the item has done, and gives the folder a path that the item has not known. Returns whether another item can use the folder. */
    boolean renew(StepRequest request, @Nullable ItemInputs inputs) throws IOException {
        if (pristine == null || !pristine.restore(path -> original(path, inputs))) {
            return false;
        }
        folder = folder.renamed(request.task(), request.attempt());
        pristine.movedTo(new Folder(folder.root()));
        return true;
    }

    private @Nullable FileVersion original(String path, @Nullable ItemInputs inputs) {
        if (folder.root().resolve(path).equals(folder.script())) {
            return FileVersion.of(key.script().getBytes(StandardCharsets.UTF_8));
        }
        return inputs != null && path.startsWith(WORK) ? inputs.all().get(path.substring(WORK.length())) : null;
    }

    void remove() throws IOException {
        if (pristine != null) {
            pristine.close();
        }
        folder.remove();
    }
}
