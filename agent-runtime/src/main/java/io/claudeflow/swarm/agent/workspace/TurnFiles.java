package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.check.Suspects;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the steps of a vote on patches leave for each other in the shared memory: the whole output of a failed check, and the changes that a turn hands
 * on. Used on the run's virtual thread.
 */
public final class TurnFiles {
    /** The most characters of a check's output that are kept. */
    public static final int MAX_OUTPUT_CHARS = 8 << 20;

    private final StepKey key;
    private final LlmWork work;
    private final ArchiveClient memory;
    private final InputSources sources;
    private @Nullable Changes handedOn;

    TurnFiles(StepKey key, LlmWork work, ArchiveClient memory, InputSources sources) {
        this.key = key;
        this.work = work;
        this.memory = memory;
        this.sources = sources;
    }

    /** Stores the whole output of this attempt. Secrets have to be masked already. */
    public void storeOutput(String text) throws IOException {
        new CheckOutputs(key.taskUid(), memory).store(StepKey.outputOf(key.path(), key.attempt()), text);
    }

    /** The whole output that {@link StepKey#outputOf} names. Empty: the step has stored none. */
    public Optional<String> outputOf(String name) throws IOException {
        return new CheckOutputs(key.taskUid(), memory).read(name);
    }

    /** The whole output of the latest failed check of the files that this step's model begins with. */
    public Optional<String> outputForModel() throws IOException {
        return work.getFailedCheck().isEmpty() ? Optional.empty() : outputOf(work.getFailedCheck());
    }

    /** No check runs for a part alone, so nothing could show that its change of the check is harmless. Empty for any other step. */
    Optional<String> changeOfCheckByPart(Changes patch) {
        var check = work.getCheckOfPart();
        return check.isEmpty() ? Optional.empty() : Suspects.changedFileOfCheck(patch, check);
    }

    /** Writes the patch of each part that the merge has left out, such as {@code part-2.patch}. Returns false if there is no such part. */
    public boolean writeLeftOutParts(Path folder) throws IOException {
        var parts = new StepChanges(key.taskUid(), memory, sources).of(work.getLeftOutPartsList());
        for (var part : parts.entrySet()) {
            var file = Files.createDirectories(folder).resolve(part.getKey().replace('/', '-') + ".patch");
            try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
                new PatchWriter(out, "").write(part.getValue());
            }
        }
        return !parts.isEmpty();
    }

    /** The changes of the earlier candidate that this one goes on from. Empty: there is no such candidate. */
    Optional<Changes> handedOn() throws IOException {
        if (handedOn == null && !work.getBeginsWith().isEmpty()) {
            handedOn = new StepChanges(key.taskUid(), memory, sources).of(List.of(work.getBeginsWith()))
                    .firstEntry()
                    .getValue();
        }
        return Optional.ofNullable(handedOn);
    }
}
