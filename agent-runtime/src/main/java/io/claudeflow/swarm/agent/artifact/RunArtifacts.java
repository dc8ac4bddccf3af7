package io.claudeflow.swarm.agent.artifact;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.mesh.artifact.ArtifactFiles;
import io.claudeflow.swarm.mesh.artifact.ArtifactMerge;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.Deflater;

/** The artifacts of one run. Used on the run's virtual thread. */
public final class RunArtifacts {

    private final ArchiveClient client;
    private final StepKey key;
    private final List<String> paths;
    private final List<String> sources;

    private final RunOutput output;
    /** The files of earlier steps as they were unpacked. Those that are unchanged are not stored again. */
    private final Map<Path, Map<String, Object>> fetched = new HashMap<>();
    /** The same for the inputs that match the paths. */
    private final Map<Path, Map<String, Object>> given = new HashMap<>();

    /**
     * @param paths from the task's spec
     * @param sources the subtasks whose artifacts the step gets
     */
    public RunArtifacts(ArchiveClient client, StepKey key, List<String> paths, List<String> sources,
            RunOutput output) {
        this.client = client;
        this.key = key;
        this.paths = paths;
        this.sources = sources;

        this.output = output;
    }

    public void fetch(Path work) throws IOException {
        for (var file : find(work)) {
            given.put(file, attributes(work.resolve(file)));
        }
        if (sources.isEmpty() || paths.isEmpty()) {
            return;
        }
        var archives = client.list(key.taskUid(), "of=" + String.join(",", sources));
        var unpacked = ArtifactMerge.unpack(key.taskUid(), archives.stream().filter(one -> one.isOf(sources)).toList(),
                client::get, work);
        for (var file : unpacked.files()) {
            fetched.put(file, version(work.resolve(file)));
        }
        if (!unpacked.renamed().isEmpty()) {
            output.warn("several earlier steps have each written " + unpacked.renamed().getFirst()
                    + ", so it has got one file from each of them, with ~ and the step in its name");
        }
    }

    /** A file of an earlier step is dated back, so that even a write within the same tick of the clock changes its time. */
    private static Map<String, Object> version(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Files.getLastModifiedTime(file).toInstant().minusSeconds(1)));
        return attributes(file);
    }

    private static Map<String, Object> attributes(Path file) throws IOException {
        return Files.readAttributes(file, "size,lastModifiedTime,fileKey");
    }

    public void store(Path work) throws IOException {
        if (paths.isEmpty()) {
            return;
        }
        var found = remaining(work);
        var matched = new ArrayList<Integer>();
        for (int index = 0; index < paths.size(); index++) {
            var some = ArtifactFiles.find(work, List.of(paths.get(index)));
            if (!some.isEmpty()) {
                matched.add(index);
            }
            found.addAll(some);
            ArtifactFiles.checkCount(found);
        }
        var files = new ArrayList<Path>();
        var archive = new TreeMap<String, FileVersion>();
        for (var file : found) {
            if (!attributes(work.resolve(file)).equals(fetched.getOrDefault(file, given.get(file)))) {
                files.add(file);
                archive.put(file.toString(), FileVersion.of(work.resolve(file).toRealPath()));
            }
        }
        fetched.keySet()
                .stream()
                .filter(file -> !found.contains(file))
                .forEach(file -> archive.put(ArtifactMerge.deletion(file), FileVersion.of(new byte[0])));
        if (!archive.isEmpty() && key.path().startsWith(StepKey.SUB)) {
            ArtifactMerge.following(sources).forEach(entry -> archive.put(entry, FileVersion.of(new byte[0])));
        }
        var upload = client.upload(key.taskUid(), StoredArchive.step(key.path()), key.attempt(), output::warn);
        if (!archive.isEmpty()) {
            ZipFiles.write(archive, upload, Deflater.NO_COMPRESSION);
        }
        if (!archive.isEmpty() || key.attempt() > 1) {
            var stored = upload.complete();
            if (!archive.isEmpty()) {
                output.stored(DataPiece.Kind.ARTIFACTS, Objects.requireNonNull(stored.digest()), stored.bytes());
            }
        }
        output.artifacts(matched, files.stream());

    }

    /** The artifacts that the folder has now. */
    public Set<Path> find(Path work) throws IOException {
        var found = remaining(work);
        found.addAll(ArtifactFiles.find(work, paths));
        return found;
    }

    /** The files of earlier steps that are still there. One that has got the name of its step may match none of the paths. */
    private Set<Path> remaining(Path work) throws IOException {
        var files = new TreeSet<Path>();
        for (var file : fetched.keySet()) {
            if (Files.isRegularFile(work.resolve(file)) && work.resolve(file).toRealPath().startsWith(work)) {
                files.add(file);
            }
        }
        return files;
    }
}
