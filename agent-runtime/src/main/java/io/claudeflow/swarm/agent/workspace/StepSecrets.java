package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Git;
import io.claudeflow.swarm.workspace.secret.BorrowedSecrets;
import io.claudeflow.swarm.workspace.secret.FileSecrets;
import io.claudeflow.swarm.workspace.secret.HistorySecrets;
import io.claudeflow.swarm.workspace.secret.SearchedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the secrets in the files that one run can read, before any command or model gets these files. Used on the run's virtual thread. */
public final class StepSecrets {
    private static final int MAX_CACHED = 16;
    private static final int MAX_SETTINGS_BYTES = 1 << 20;
    /** The steps of a task have the same inputs and the same history, which are therefore searched once. */
    private static final LruCache<List<Object>, Found> CACHE = new LruCache<>(MAX_CACHED);

    private final String taskUid;
    private final boolean masksOutput;
    private final RunOutput output;
    private Map<String, FileVersion> inputs = Map.of();

    /** See {@link FileSecrets#gap} and {@link FileSecrets#missesCredentials}. */
    private record Found(SecretMask mask, Optional<String> gap, boolean missesCredentials) {
        Found(FileSecrets secrets, Map<String, FileVersion> sources) throws IOException {
            this(secrets.mask(sources), secrets.gap(), secrets.missesCredentials());
        }
    }

    private interface Search {
        FileSecrets run() throws IOException;
    }

    /** @param masksOutput whether all that the step prints is meant for a model. Otherwise only its requests to a model are masked. */
    StepSecrets(String taskUid, boolean masksOutput, RunOutput output) {
        this.taskUid = taskUid;
        this.masksOutput = masksOutput;
        this.output = output;
    }

    /** @param ownPath the file that only this step's item has; null: the step has all inputs of its task */
    void searchInputs(Map<String, FileVersion> files, @Nullable String ownPath) throws IOException {
        inputs = files;
        var own = ownPath == null ? null : files.get(ownPath);
        int sharedCount = files.size() - (own == null ? 0 : 1);
        if (sharedCount > 0) {
            addCached(List.of(sharedCount, masksOutput), () -> {
                var shared = new TreeMap<>(files);
                shared.entrySet()
                        .removeIf(file -> file.getKey().equals(ownPath) || skips(file.getKey(), file.getValue()));
                return new FileSecrets().search(shared);
            });
        }
        if (ownPath != null && own != null && !skips(ownPath, own)) {
            var found = new Found(new FileSecrets().search(Map.of(ownPath, own)), Map.of());
            add(found);
            if (masksOutput && !found.mask().isEmpty()) {
                output.warn(ownPath + " has credentials, and the model got " + SecretMask.STARS + " in their place");
            }
        }
    }

    /** A script often gets large JSON or XML files as data. Searching them would delay every such script by seconds. */
    private boolean skips(String path, FileVersion file) {
        return !masksOutput && file.size() > MAX_SETTINGS_BYTES
                && SearchedFile.of(path).filter(SearchedFile.CREDENTIALS::equals).isEmpty();
    }

    /** The user may change these files while the task runs, so each step searches them. */
    public void searchBorrowed(Borrowed list) throws IOException {
        add(new Found(new FileSecrets().search(BorrowedSecrets.files(list)), inputs));
    }

    /** See {@link HistorySecrets#search}. */
    public void searchHistory(Borrowed.History history, Git git, Path scratch) throws IOException {
        addCached(history, () -> {
            var secrets = new FileSecrets().search(inputs);
            HistorySecrets.search(git, scratch, secrets);
            return secrets;
        });
    }

    private void addCached(Object searched, Search search) throws IOException {
        var key = List.of(taskUid, searched);
        var found = CACHE.find(key).orElse(null);
        if (found == null) {
            found = new Found(search.run(), inputs);
            CACHE.put(key, found);
        }
        add(found);
    }

    private void add(Found found) throws IOException {
        if (masksOutput && found.missesCredentials()) {
            throw new IOException("no model gets these files, because " + found.gap().orElseThrow());
        }
        output.addFileSecrets(found.mask(), masksOutput);
        found.gap().ifPresent(output::warn);
    }
}
