package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the file of an item among the inputs of its task. Of an upload, it fetches only the parts with the index and with that file. Every search
 * first asks the memory for the upload, so the caches give nothing that the memory would refuse.
 */
public final class TaskFiles {
    private static final int CACHED_PART_BYTES = 32 << 20;
    private static final int CACHED_FILES = 256;

    private final StoredArchive.Parts memory;
    private final Function<String, Optional<KubeObject>> api;
    /** By their URL paths. An upload is named by its digest, so a part never changes. */
    private final LruCache<String, byte[]> parts = new LruCache<>(CACHED_PART_BYTES, part -> part.length);
    private final LruCache<Member, Optional<Original>> members = new LruCache<>(CACHED_FILES);

    /** @param name the name of a file in the upload, or with a slash at its end the name of a folder that has one file */
    private record Member(String upload, String name) {
        boolean matches(String file) {
            return name.endsWith("/") ? file.startsWith(name) : file.equals(name);
        }
    }

    /** @param api finds an object by its path in the Kubernetes API */
    public TaskFiles(StoredArchive.Parts memory, Function<String, Optional<KubeObject>> api) {
        this.memory = memory;
        this.api = api;
    }

    /** Empty: the file is gone, has changed, or is only in a git repository. */
    public Optional<Original> find(KubeObject task, JsonNode run) throws IOException {
        var item = run.path("duplicateOf").asText(run.path("item").asText());
        var data = task.text("spec.each.data");
        if (!data.isEmpty() && !run.has("data")) {
            return inUpload(new Member(data, ItemSettings.FILES + item + "/"));
        }
        var text = run.path("data").asText(item);
        // A later input replaces the files of an earlier one.
        var inputs = task.json().at("/spec/inputs").valueStream().toList().reversed();
        for (var input : inputs) {
            var found = inInput(task, input, text).filter(original -> original.fits(run));
            if (found.isPresent()) {
                return found;
            }
        }
        var itself = Original.ofText(text);
        return run.has("data") || inputs.isEmpty() || itself.digest().equals(RunContents.of(run))
                ? Optional.of(itself)
                : Optional.empty();
    }

    private Optional<Original> inInput(KubeObject task, JsonNode input, String path) throws IOException {
        var folder = Path.of(input.path("path").asText()).normalize().toString();
        var prefix = folder.isEmpty() ? "" : folder + "/";
        if (!path.startsWith(prefix) || path.endsWith("/")) {
            return Optional.empty();
        }
        var name = path.substring(prefix.length());
        if (input.has("upload")) {
            return inUpload(new Member(input.path("upload").asText(), name));
        }
        return input.has("configMap")
                ? inConfigMap(task.namespace(), input.at("/configMap/name").asText(), name)
                : Optional.empty();
    }

    private Optional<Original> inConfigMap(String namespace, String map, String key) throws IOException {
        var bytes = api.apply("api/v1/namespaces/" + namespace + "/configmaps/" + map)
                .flatMap(found -> Optional.ofNullable(found.map("data").get(key))
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .or(() -> Optional.ofNullable(found.map("binaryData").get(key))
                                .map(Base64.getDecoder()::decode)));
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Original.of(key, FileVersion.of(bytes.get()), ""));
    }

    private Optional<Original> inUpload(Member member) throws IOException {
        var path = StoredArchive.UPLOADS + "/" + member.upload();
        try {
            long size = Json.read(memory.get(path)).path("bytes").asLong();
            var known = members.find(member);
            if (known.isPresent()) {
                return known.get();
            }
            var file = ZipFiles.find(() -> new UploadChannel(path, size, this::part), member::matches);
            var found = file.isEmpty()
                    ? Optional.<Original>empty()
                    : Optional.of(Original.of(file.get().getKey(), file.get().getValue(), path));
            members.put(member, found);
            return found;
        } catch (FileNotFoundException gone) {
            return Optional.empty();
        }
    }

    private byte[] part(String path) throws IOException {
        var part = parts.find(path).orElse(null);
        if (part == null) {
            part = memory.get(path);
            parts.put(path, part);
        }
        return part;
    }
}
