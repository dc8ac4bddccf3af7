package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the archives of one run through the agent's cache. Used on the run's virtual thread. */
public final class InputSources implements AutoCloseable {
    private final ArchiveCache.Lease cache;
    private final GitSource git;
    private final ItemCache items;
    private final ArchiveClient memory;
    private final String taskUid;
    private final Supplier<Map<String, String>> referenced;
    private final RunOutput output;
    private final List<String> emptyFolders = new ArrayList<>();
    private final List<String> notesForModel = new ArrayList<>();
    private final List<Closeable> held = new ArrayList<>();
    private boolean fromRepository;

    /** What all runs of an agent share. */
    public record Shared(ArchiveCache cache, GitSource git, ItemCache items) {}

    /** @param referenced asks the mesh operator for the ConfigMaps and the credentials; throws a SwarmException */
    public InputSources(Shared shared, ArchiveClient memory, String taskUid, Supplier<Map<String, String>> referenced,
            RunOutput output) {
        cache = shared.cache().new Lease();
        git = shared.git();
        items = shared.items();
        this.memory = memory;
        this.taskUid = taskUid;
        this.referenced = referenced;
        this.output = output;
    }

    /** The files of all inputs, which must not be changed. */
    NavigableMap<String, FileVersion> read(List<Workspace.Input> inputs) throws IOException {
        var parts = new ArrayList<NavigableMap<String, FileVersion>>();
        var prefixes = new ArrayList<String>();
        for (int index = 0; index < inputs.size(); index++) {
            parts.add(read(inputs, index));
            var prefix = inputs.get(index).prefix();
            prefixes.add(prefix);
            fromRepository |= inputs.get(index).gitUrl() != null || cache.emptyFolders().contains(ZipFiles.REPOSITORY);
            for (var folder : cache.emptyFolders()) {
                if (!("/" + folder).contains("/" + ZipFiles.REPOSITORY)) {
                    emptyFolders.add(prefix + folder.substring(0, folder.length() - 1));
                }
            }
        }
        if (parts.isEmpty()) {
            return Collections.emptyNavigableMap();
        }
        return prefixes.equals(List.of("")) ? parts.getFirst() : cache.union(prefixes, () -> union(parts, prefixes));
    }

    private static NavigableMap<String, FileVersion> union(List<NavigableMap<String, FileVersion>> parts,
            List<String> prefixes) throws IOException {
        var all = new TreeMap<String, FileVersion>();
        for (int index = 0; index < parts.size(); index++) {
            for (var file : parts.get(index).entrySet()) {
                var path = prefixes.get(index) + file.getKey();
                if (all.put(path, file.getValue()) != null) {
                    throw new IOException("inputs: two of them have " + path + "; give one of them another path");
                }
            }
        }
        return all;
    }

    ItemCache items() {
        return items;
    }

    /** Those of the inputs that were read. */
    List<String> emptyFolders() {
        return emptyFolders;
    }

    /** Whether one of the inputs that were read is from a git repository. */
    boolean fromRepository() {
        return fromRepository;
    }

    /** What a model has to know about the inputs that were read. */
    List<String> notesForModel() {
        return notesForModel;
    }

    private NavigableMap<String, FileVersion> read(List<Workspace.Input> inputs, int index) throws IOException {
        var input = inputs.get(index);
        try {
            if (input.upload() != null) {
                return upload(input.upload());
            }
            return input.gitUrl() != null ? commit(input.gitUrl(), inputs, index) : configMap(index);
        } catch (IOException e) {
            throw new IOException("inputs[" + index + "]: " + e.getMessage(), e);
        } catch (SwarmException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    NavigableMap<String, FileVersion> upload(String name) throws IOException {
        return cache.read(name, target -> {
            var archive = memory.get(StoredArchive.UPLOADS + "/" + name, StoredArchive.class);
            output.say("fetching an upload of " + archive.bytes() + " bytes");
            Files.copy(archive.open(name, memory::get), target);
        });
    }

    /** An archive of this task. */
    NavigableMap<String, FileVersion> stored(StoredArchive archive) throws IOException {
        return cache.read(taskUid + archive, target -> Files.copy(archive.open(taskUid, memory::get), target));
    }

    NavigableMap<String, FileVersion> inline(String base64) throws IOException {
        return cache.read(Sha256.hex(base64), target -> Files.write(target, Base64.getDecoder().decode(base64)));
    }

    /** Of agents that resolve a ref at the same time, the first decides. */
    private NavigableMap<String, FileVersion> commit(String url, List<Workspace.Input> inputs, int index)
            throws IOException {
        var ref = Objects.requireNonNullElse(inputs.get(index).gitRef(), "HEAD");
        var prefix = inputs.get(index).prefix();
        var files = cache.read(pin(index), target -> {
            var wanted = pinned(index).map(commit -> new String(commit, StandardCharsets.UTF_8)).orElse(ref);
            var source = new GitSource.Source(url, values(index),
                    path -> inputs.stream().anyMatch(other -> other.prefix().startsWith(prefix + path + "/")));
            output.say("fetching " + ref + " from " + url);
            var found = git.fetch(source, wanted, target, memory::wanted);
            var commit = new String(memory.put(pin(index), found.commit().getBytes(StandardCharsets.UTF_8)),
                    StandardCharsets.UTF_8);
            if (!commit.equals(found.commit())) {
                found = git.fetch(source, commit, target, memory::wanted);
            }
            cache.remember(found.submodules());
            output.say(ref + " is the commit " + commit);
        });
        var notes = RepositoryNotes.of(prefix, files, cache.submodules());
        notes.warnings().forEach(warning -> output.warn("inputs[" + index + "]: " + warning));
        notesForModel.addAll(notes.forModel());
        return files;
    }

    private NavigableMap<String, FileVersion> configMap(int index) throws IOException {
        return cache.read(pin(index), target -> {
            var known = pinned(index);
            if (known.isEmpty()) {
                var files = new TreeMap<String, FileVersion>();
                values(index).forEach((name, content) -> files.put(name, FileVersion.of(content)));
                ZipFiles.write(files, Files.newOutputStream(target));
            }
            Files.write(target, known.isPresent() ? known.get() : memory.put(pin(index), Files.readAllBytes(target)));
        });
    }

    private String pin(int index) {
        return StoredArchive.PINS + "/" + taskUid + "/" + index;
    }

    private Optional<byte[]> pinned(int index) throws IOException {
        try {
            return Optional.of(memory.get(pin(index)));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private Map<String, byte[]> values(int index) {
        var prefix = index + "/";
        return referenced.get()
                .entrySet()
                .stream()
                .filter(value -> value.getKey().startsWith(prefix))
                .collect(Collectors.toMap(value -> value.getKey().substring(prefix.length()),
                        value -> Base64.getDecoder().decode(value.getValue())));
    }

    void closeLater(Closeable resource) {
        held.add(resource);
    }

    @Override
    public void close() {
        cache.close();
        for (var resource : held) {
            try {
                resource.close();
            } catch (IOException e) {
                output.say("a cached file could not be released: " + e);
            }
        }
    }
}
