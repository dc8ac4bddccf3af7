package io.claudeflow.swarm.jobs.original;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TaskFilesTest {
    private final Map<String, byte[]> stored = new HashMap<>();
    private final Map<String, KubeObject> objects = new HashMap<>();
    private final List<String> requests = new ArrayList<>();
    private boolean refuses;
    private final TaskFiles files = new TaskFiles(this::get, path -> Optional.ofNullable(objects.get(path)));

    private byte[] get(String path) throws IOException {
        if (refuses) {
            throw new SwarmException(ErrorCode.FORBIDDEN, "refused");
        }
        requests.add(path.substring(StoredArchive.UPLOADS.length() + 1));
        return Optional.ofNullable(stored.get(path)).orElseThrow(FileNotFoundException::new);
    }

    private void upload(String name, Map<String, byte[]> contents) throws IOException {
        var versions = new TreeMap<String, FileVersion>();
        contents.forEach((file, bytes) -> versions.put(file, FileVersion.of(bytes)));
        var out = new ByteArrayOutputStream();
        ZipFiles.write(versions, out);
        var zip = out.toByteArray();
        var path = StoredArchive.UPLOADS + "/" + name;
        stored.put(path, bytes("{\"bytes\": " + zip.length + "}"));
        for (int from = 0; from < zip.length; from += StoredArchive.PART_BYTES) {
            stored.put(path + "/" + from / StoredArchive.PART_BYTES,
                    Arrays.copyOfRange(zip, from, Math.min(zip.length, from + StoredArchive.PART_BYTES)));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static KubeObject object(String json) throws IOException {
        return new KubeObject(Json.read(bytes(json.replace('\'', '"'))));
    }

    private static KubeObject task(String spec) throws IOException {
        return object("{'metadata': {'namespace': 'team'}, 'spec': {" + spec + "}}");
    }

    static ObjectNode run(String item) {
        return JsonNodeFactory.instance.objectNode().put("item", item);
    }

    static ObjectNode run(String item, String content) {
        return run(item).put("content", Sha256.hex(content));
    }

    private String text(KubeObject task, ObjectNode run) throws IOException {
        var found = files.find(task, run);
        return found.isEmpty() ? "gone" : new String(found.get().file().bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void onlyTheIndexAndThePartsOfOneFileAreFetchedAndEachOnce() throws IOException {
        var photos = new HashMap<String, byte[]>();
        for (int number = 10; number < 20; number++) {
            var photo = new byte[700_000];
            new Random(number).nextBytes(photo);
            photos.put(number + ".jpg", photo);
        }
        upload("u", photos);

        var found = files.find(task("'inputs': [{'upload': 'u'}]"), run("14.jpg")).orElseThrow();

        assertArrayEquals(photos.get("14.jpg"), found.file().bytes());
        assertEquals(List.of("u", "u/6", "u/2", "u/3"), requests);
    }

    @Test
    void aCachedFileIsNotGivenOnceTheMemoryRefusesOrLacksItsUpload() throws IOException {
        upload("u", Map.of("a.txt", bytes("first")));
        var task = task("'inputs': [{'upload': 'u'}]");
        assertEquals("first", text(task, run("a.txt")));

        refuses = true;
        assertThrows(SwarmException.class, () -> files.find(task, run("a.txt")));

        refuses = false;
        stored.clear();
        assertEquals("gone", text(task, run("a.txt")));
    }

    @Test
    void aFileIsFoundInTheInputThatHasTheContentOfItsRun() throws IOException {
        upload("early", Map.of("in/a \\ ü.txt", bytes("early"), "in/b.txt", bytes("b")));
        upload("late", Map.of("a \\ ü.txt", bytes("late")));
        objects.put("api/v1/namespaces/team/configmaps/map",
                object("{'data': {'c.txt': 'c'}, 'binaryData': {'d.bin': 'ZA=='}}"));
        var task = task("""
                'inputs': [{'upload': 'early'}, {'upload': 'late', 'path': './in'}, {'configMap': {'name': 'map'}},
                  {'git': {}}]""");

        assertEquals("late", text(task, run("in/a \\ ü.txt")));
        assertEquals("b", text(task, run("in/copy.txt", "b").put("duplicateOf", "in/b.txt")));
        assertEquals("c", text(task, run("c.txt", "c")));
        assertEquals("d", text(task, run("d.bin")));
        assertEquals("gone", text(task, run("c.txt", "what the ConfigMap had")));
        assertEquals("gone", text(task, run("from-git.txt", "text")));
        stored.remove(StoredArchive.UPLOADS + "/late");
        assertEquals("gone", text(task, run("in/a \\ ü.txt", "late")));
    }

    @Test
    void anItemMayBeItsOwnTextOrHaveAFileInTheDataOfTheItems() throws IOException {
        upload("data", Map.of("files/1/in/a.txt", bytes("one"), "files/10/b.txt", bytes("ten")));
        var task = task("'each': {'data': 'data'}");

        assertEquals("one", text(task, run("1")));
        assertEquals("a row", text(task, run("2").put("data", "a row")));
        assertEquals("Paris", text(task(""), run("Paris")));
        assertTrue(files.find(task, run("3")).isEmpty());
    }
}
