package io.claudeflow.swarm.jobs.table.runs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.Route;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.Deflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stored form of the pin with the digests of a job's documents. The memory of this test has only the uploads that a test stores. */
class RunContentsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    private final KubeObject task = new KubeObject(
            Json.read(
                    Files.readAllBytes(Path.of("../swarm-client").resolve(GOLDEN).resolve("interrupted-part-1.json"))));
    private final byte[] golden = Files.readAllBytes(GOLDEN.resolve("item-digests-1.txt"));
    private final String pin = StoredArchive.PINS + "/" + task.uid() + "/item-digests.1";
    private final Map<String, byte[]> stored = new ConcurrentHashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    RunContentsTest() throws IOException {}

    @BeforeEach
    void serve() {
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            if (exchange.getRequestMethod().equals("PUT")) {
                stored.put(path, exchange.getRequestBody().readAllBytes());
            }
            exchange.sendResponseHeaders(stored.containsKey(path) ? 200 : 404, 0);
            exchange.getResponseBody().write(stored.getOrDefault(path, new byte[0]));
        }
    }

    private MemoryClient memory() {
        var route = new Route("http://127.0.0.1:" + server.getAddress().getPort(), "", null);
        return new MemoryClient(new ServiceClient("memory", route, "secret", ""));
    }

    @Test
    void theDigestsAreStoredInTheOrderOfTheItems() throws InterruptedException {
        var files = new TreeMap<>(Map.of("a.pdf", file("first"), "b.pdf", file("second")));

        RunContents.keepDigests(task, new ItemList(List.of("b.pdf", "a.pdf"), files, true, Duplicates.NONE),
                this::memory, Assertions::fail);

        assertArrayEquals(golden, stored.get(pin));
    }

    @Test
    void theStoredDigestsAreFoundWithoutTheUpload() throws IOException {
        stored.put(pin, golden);
        var runs = List.of(run("a.pdf"), run("b.pdf"));

        try (var memory = memory()) {
            RunContents.complete(new NamedTask(task.name(), task, task), runs, () -> memory);
        }

        assertEquals(List.of(Sha256.hex("first"), Sha256.hex("second")), runs.stream().map(RunContents::of).toList());
    }

    @Test
    void anUploadIsReadWhetherItsFilesAreCompressedOrNot() throws IOException {
        var texts = Map.of("empty", "", "a\\ü.txt", "short", "folder/long", "long ".repeat(1_000));
        var files = new TreeMap<String, FileVersion>();
        texts.forEach((name, text) -> files.put(name, file(text)));
        var zip = new ByteArrayOutputStream();
        ZipFiles.write(files, zip, Deflater.BEST_SPEED, (_, file) -> file.size() < 100, _ -> {});
        var upload = StoredArchive.UPLOAD + "0";
        stored.put(StoredArchive.UPLOADS + "/" + upload, "{\"parts\": 1}".getBytes(StandardCharsets.UTF_8));
        stored.put(StoredArchive.UPLOADS + "/" + upload + "/0", zip.toByteArray());
        var read = new TreeMap<String, String>();

        try (var memory = memory()) {
            var _ = RunContents.read(memory, upload, entries -> {
                for (var entry : entries.entrySet()) {
                    read.put(entry.getKey(), new String(entry.getValue().bytes(), StandardCharsets.UTF_8));
                }
                return read;
            });
        }

        assertEquals(texts, read);
    }

    private static FileVersion file(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static JsonNode run(String item) {
        return JsonNodeFactory.instance.objectNode().put("item", item).put("result", "{\"total\": 1}");
    }
}
