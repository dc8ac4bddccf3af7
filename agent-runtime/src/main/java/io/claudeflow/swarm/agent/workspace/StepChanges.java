package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.Changes;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads the changes that the candidates and the parts of a task have stored. Blocks. */
public record StepChanges(String taskUid, ArchiveClient memory, InputSources sources) {
    /** Returns the changes by the paths of their steps, in the given order. Throws if a step has stored none. */
    public SequencedMap<String, Changes> of(List<String> paths) throws IOException {
        var found = new LinkedHashMap<String, Changes>();
        var archives = paths.isEmpty() ? List.<StoredArchive>of() : list();
        for (var path : paths) {
            found.put(path, Changes.of(sources.stored(find(archives, path))));
        }
        return found;
    }

    /** Returns the whole text of a candidate's long patch, if the candidate has stored it. See {@link ReviewText}. */
    public Optional<String> reviewText(String candidate) throws IOException {
        return ReviewText.in(sources.stored(find(list(), candidate)));
    }

    public AcceptedDiffs acceptedDiffs(String request) {
        return new AcceptedDiffs(taskUid, memory, request);
    }

    private List<StoredArchive> list() throws IOException {
        return memory.list(taskUid, "changes=true&outvoted=true");
    }

    private static StoredArchive find(List<StoredArchive> archives, String path) throws IOException {
        return archives.stream()
                .filter(one -> one.stepOption().equals(path))
                .findFirst()
                .orElseThrow(() -> new IOException("the changes of " + path + " are not in the shared memory"));
    }
}
