package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.StepMerge;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.ZipFile;

/** Reads what a task has changed from the shared memory, one part at a time. Blocks; throws a SwarmException if the memory does not answer. */
record StoredChanges(MemoryGateway memory, SwarmTask task) {
    /** The commit that the task's steps have worked on. */
    String baseCommit() throws IOException {
        return new String(
                bytes(new MemoryCommand.ReadPin(task.ledgerUid(), "0"), "the commit that the task has worked on"),
                StandardCharsets.UTF_8);
    }

    /**
     * Writes the changes into that folder as one archive, in which the changes of several steps are merged by lines. Returns nothing if no step has
     * changed a file. Throws a MergeConflictException if two steps conflict.
     */
    Optional<Path> download(Path folder) throws IOException {
        var uid = task.ledgerUid();
        var decision = task.getStatus().decision();
        var winner = decision == null || decision.winner() == null ? null : StoredArchive.step(decision.winner());
        var files = new LinkedHashMap<String, Path>();
        // Once the ledger has dropped the task, the list also has the candidates that have lost.
        for (var archive : ((MemoryReply.Archives) memory.ask(new MemoryCommand.ListChanges(uid))).archives()) {
            if (archive.parts() > 0 && (winner == null || archive.producer().equals(winner))) {
                var file = folder.resolve(files.size() + ".zip");
                files.put(archive.stepOption(), file);
                Files.copy(
                        archive.open(uid,
                                path -> bytes(new MemoryCommand.ReadPart(uid, archive,
                                        Integer.parseInt(path.substring(path.lastIndexOf('/') + 1))), path)),
                        file);
            }
        }
        if (files.isEmpty() && task.getStatus().data().stream().anyMatch(total -> "changes".equals(total.kind()))) {
            throw new FileNotFoundException("the patch is no longer in the shared memory; submit the task again");
        }
        return files.size() > 1
                ? Optional.of(merged(files, folder.resolve("merged.zip")))
                : files.values().stream().findFirst();
    }

    private Path merged(Map<String, Path> archivesByStep, Path target) throws IOException {
        var merge = new StepMerge(diffCommand());
        for (var step : archivesByStep.entrySet()) {
            merge.add(step.getKey(), read(step.getValue()));
        }
        ZipFiles.write(merge.changes().archive(), Files.newOutputStream(target));
        return target;
    }

    private String diffCommand() {
        return "swarm task diff " + task.getMetadata().getName() + " -n " + task.getMetadata().getNamespace();
    }

    /** The archive has to stay while the changes are in use. */
    static Changes read(Path archive) throws IOException {
        return Changes.of(ZipFiles.read(archive));
    }

    /** The first file that the archive changes, and that passes the test. */
    static Optional<String> first(Path archive, Predicate<String> test) throws IOException {
        try (var zip = new ZipFile(archive.toFile())) {
            return zip.stream().map(entry -> entry.getName().substring("a/".length())).filter(test).findFirst();
        }
    }

    private byte[] bytes(MemoryCommand command, String what) throws FileNotFoundException {
        try {
            return ((MemoryReply.Bytes) memory.ask(command)).decoded();
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                throw new FileNotFoundException(what + " is no longer in the shared memory; submit the task again");
            }
            throw e;
        }
    }
}
