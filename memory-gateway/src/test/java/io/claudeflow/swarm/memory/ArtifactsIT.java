package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.DeletedTasks;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** {@code /v1/artifacts}, with parts in Redis and in S3. */
class ArtifactsIT {
    private static final String FULL = "x".repeat(StoredArchive.PART_BYTES);

    private static HttpResponse<String> send(TestGateway gateway, String method, String path, String body) {
        return gateway.send(method, "/v1/artifacts/t" + path, gateway.tokens.ofUser(), body);
    }

    private static void put(TestGateway gateway, String path, String body) {
        var answer = OpenApi.checked(send(gateway, "PUT", path, body));
        assertEquals(204, answer.statusCode(), answer::body);
    }

    private static String listed(TestGateway gateway) {
        return OpenApi.checked(send(gateway, "GET", "", "")).body();
    }

    private static void deleteAll(TestGateway gateway) {
        var operator = gateway.bus.serve(DeletedTasks.CHANNEL, (request, _) -> {
            assertEquals(Set.of("t"), request.taskUids());
            return Future.succeededFuture(new DeletedTasks(request.taskUids()));
        }).await();
        gateway.ask(new MemoryCommand.SweepTaskData());
        Awaitility.await().until(() -> keys(gateway).isEmpty());
        operator.end().await();
    }

    /** With their types. */
    private static List<String> keys(TestGateway gateway) throws IOException {
        return Json.MAPPER
                .readTree(gateway.send("GET", "/v1/memory/swarm.artifacts", gateway.tokens.ofUser(), "").body())
                .path("entries")
                .valueStream()
                .map(entry -> (entry.path("key").asText() + " " + entry.path("type").asText()).strip())
                .toList();
    }

    @Test
    void aTaskHas64MiBAndALaterAttemptGetsTheRoomOfAnEarlierOne(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder)) {
            gateway.agent("demo-coder-0");
            gateway.awaitReady();
            put(gateway, "/task/1/0", FULL);
            IntStream.range(0, 68).forEach(part -> put(gateway, "/task/1/" + part, FULL));
            var refused = send(gateway, "PUT", "/task/1/68", "x");
            assertEquals(413, refused.statusCode());
            assertTrue(refused.body().contains("spec.artifacts.path"), refused::body);
            put(gateway, "/task/2/0", "new");
            assertEquals("{\"archives\":[]}", listed(gateway));
            put(gateway, "/task/2", "{\"parts\": 1, \"lastPartBytes\": 3}");
            put(gateway, "/task/1", "{\"parts\": 68, \"lastPartBytes\": 1}");
            assertEquals("{\"archives\":[{\"step\":\"task\",\"attempt\":2,\"parts\":1,\"bytes\":3}]}", listed(gateway));
            assertEquals("new", send(gateway, "GET", "/task/2/0", "").body());
            assertEquals(Files.readAllLines(Path.of("src/test/resources/golden/artifacts-1.txt")), keys(gateway));
            assertEquals(400, send(gateway, "GET", "/task/-1/0", "").statusCode());
            deleteAll(gateway);
        }
    }

    @Test
    void withS3OnlyTheNamesAreInTheMemoryAndARestoredSwarmReadsItsPredecessorsFolder(@TempDir Path folder)
            throws Exception {
        Files.writeString(folder.resolve("accessKey"), "me");
        Files.writeString(folder.resolve("secretKey"), "secret");
        try (var blobs = new TransientNio2BlobStore()) {
            blobs.createContainer("bucket");
            var s3 = S3Proxy.builder()
                    .blobStore(blobs)
                    .endpoint(URI.create("http://127.0.0.1:0"))
                    .awsAuthentication(AuthenticationType.AWS_V4, "me", "secret")
                    .build();
            s3.start();
            try (var gateway = new TestGateway(folder,
                    Map.of(MemoryVariables.ARTIFACTS, "bucket/files/team/demo", "MEMORY_S3_REGION", "us-east-1",
                            "MEMORY_S3_ENDPOINT", "http://127.0.0.1:" + s3.getPort(), "MEMORY_S3_CREDENTIALS", "/"))) {
                gateway.agent("demo-coder-0");
                gateway.awaitReady();
                put(gateway, "/sub.a.1/1/0", FULL);
                assertEquals(FULL, send(gateway, "GET", "/sub.a.1/1/0", "").body());
                assertTrue(blobs.blobExists("bucket", "files/team/demo/t/sub.a.1/1/0"));
                deleteAll(gateway);
                assertEquals(0, blobs.list("bucket").contents().size());

                put(gateway, "/task/1/0", "own");
                blobs.removeBlob("bucket", "files/team/demo/t/task/1/0");
                blobs.putBlob(PutObjectRequest.builder().bucket("bucket").key("files/old/first/t/task/1/0").build(),
                        new ByteArrayInputStream("saved".getBytes(StandardCharsets.UTF_8)));
                assertEquals(404, send(gateway, "GET", "/task/1/0", "").statusCode());
                gateway.restoreFrom("old/first");
                gateway.restoreFrom("old/second");
                assertEquals("saved", send(gateway, "GET", "/task/1/0", "").body());
                deleteAll(gateway);
                assertTrue(blobs.blobExists("bucket", "files/old/first/t/task/1/0"));

                put(gateway, "/task/1/0", "of a namesake that still runs");
                gateway.restoreFrom("team/demo");
                assertEquals("of a namesake that still runs", send(gateway, "GET", "/task/1/0", "").body());
                deleteAll(gateway);
                assertTrue(blobs.blobExists("bucket", "files/team/demo/t/task/1/0"));
                Files.writeString(folder.resolve("secretKey"), "wrong");
                assertEquals(403, send(gateway, "PUT", "/task/1/0", "x").statusCode());
            } finally {
                s3.stop();
            }
        }
    }

    @Test
    void theLedgerDecidesWhichArchivesATaskHas(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder, Map.of(MemoryVariables.VOLATILE, "true"))) {
            gateway.agent("demo-coder-0");
            gateway.awaitReady();
            var onePart = "{\"parts\": 1, \"lastPartBytes\": 3}";
            for (var step : List.of("kept", "older", "outdated", "running")) {
                put(gateway, "/sub." + step + "/1/0", "zip");
                var completed = OpenApi.checked(send(gateway, "PUT", "/sub." + step + "/1", onePart));
                assertTrue(completed.headers()
                        .firstValue(TaskData.WARNING_HEADER)
                        .orElseThrow()
                        .contains("spec.memory.persistence"));
            }
            var pieces = Stream.of("kept", "lost")
                    .map(step -> new DataPiece(DataPiece.Kind.ARTIFACTS, StepKey.SUB + step, 1, "digest", 3))
                    .toList();
            gateway.artifacts.put("t", new HivemindReply.Artifacts(
                    pieces.stream().map(piece -> new HivemindReply.Artifacts.Archive("label", piece)).toList(),
                    List.of(new StepKey("t", StepKey.SUB + "older", 1)),
                    List.of(new StepKey("t", StepKey.SUB + "running", 1)), List.of()));

            assertEquals(List.of("sub.older", "sub.kept", "sub.lost"),
                    Json.MAPPER.readTree(listed(gateway)).findValuesAsText("step"));
            assertEquals(new MemoryReply.Missing(List.of(pieces.getLast())),
                    gateway.ask(new MemoryCommand.FindMissing("t", pieces)));
            assertEquals(404, send(gateway, "PUT", "/sub.lost/1", onePart).statusCode());
            assertEquals(412, send(gateway, "PUT", "/sub.kept/1/0", "bad").statusCode());
            put(gateway, "/sub.running/1/0", "again");
            assertEquals("again", send(gateway, "GET", "/sub.running/1/0", "").body());

            assertEquals(new MemoryReply.Swept(1), gateway.ask(new MemoryCommand.PruneArtifacts("t", Set.of())));
            assertFalse(keys(gateway).toString().contains("outdated"));
            assertEquals("11",
                    gateway.send("GET", "/v1/memory/swarm.artifacts/tasks/t", gateway.tokens.ofUser(), "").body());
        }
    }

    @Test
    void anAgentWritesNeitherForAnotherTaskNorUnderAWrongDigest(@TempDir Path folder) throws IOException {
        try (var gateway = new TestGateway(folder)) {
            var token = gateway.agent("demo-coder-0");
            gateway.awaitReady();
            var onePart = "{\"parts\": 1, \"lastPartBytes\": 3}";
            for (var path : List.of("/v1/pins/%s/0", "/v1/artifacts/%s/task/1/0", "/v1/artifacts/%s/task/1",
                    StoredLog.PATH + "/%s/task/1", StoredText.PATH + "/%s/" + Sha256.hex("item"),
                    StoredRecognition.PATH + "/%s/" + Sha256.hex("picture"),
                    StoredReading.PATH + "/%s/" + Sha256.hex("document"))) {
                assertEquals(403, gateway.send("PUT", path.formatted("foreign"), token, onePart).statusCode());
                assertEquals(2, gateway.send("PUT", path.formatted("own"), token, onePart).statusCode() / 100);
            }
            var text = "/v1/memory/" + StoredText.NAMESPACE + "/" + Sha256.hex("item");
            OpenApi.checked(gateway.send("PUT", StoredText.PATH + "/own/" + Sha256.hex("item"), token, "another"));
            assertEquals(List.of(404, 403, 403),
                    Stream.of("GET", "PUT", "DELETE")
                            .map(method -> gateway.send(method, text, token, "").statusCode())
                            .toList());
            assertEquals(onePart, gateway.send("GET", text, gateway.tokens.ofUser(), "").body());
            var recognition = StoredRecognition.PATH + "/%s/" + Sha256.hex("picture");
            OpenApi.checked(gateway.send("PUT", recognition.formatted("own"), token, "{}"));
            assertEquals(onePart, gateway.send("GET", recognition.formatted("own"), token, "").body());
            assertEquals(403, gateway.send("GET", recognition.formatted("foreign"), token, "").statusCode());
            var entry = "/v1/memory/swarm.reuse/recognized.pictures/" + Sha256.hex("picture");
            assertEquals(404, gateway.send("GET", entry, token, "").statusCode());
            assertEquals(204, gateway.send("DELETE", entry, gateway.tokens.ofUser(), "").statusCode());
            assertEquals(404, gateway.send("GET", recognition.formatted("own"), token, "").statusCode());
            var reading = StoredReading.PATH + "/%s/" + Sha256.hex("document");
            OpenApi.checked(gateway.send("PUT", reading.formatted("own"), token, "{}"));
            assertEquals(onePart, gateway.send("GET", reading.formatted("own"), token, "").body());
            assertEquals(403, gateway.send("GET", reading.formatted("foreign"), token, "").statusCode());
            assertEquals(404,
                    gateway.send("GET", "/v1/memory/swarm.texts/readings/" + Sha256.hex("document"), token, "")
                            .statusCode());
            var photo = Sha256.hex("photo");
            List.of("\n\f\n", "Total", "another")
                    .forEach(one -> gateway.send("PUT", StoredText.PATH + "/own/" + photo, token, one));
            assertEquals("Total", gateway
                    .send("GET", "/v1/memory/" + StoredText.NAMESPACE + "/" + photo, gateway.tokens.ofUser(), "")
                    .body());
            var upload = "/v1/uploads/sha256:" + Sha256.hex("zip");
            for (var content : List.of("bad", "zip")) {
                gateway.send("PUT", upload + "/0", token, content);
                assertEquals(content.equals("zip") ? List.of(204, 200) : List.of(400, 404),
                        List.of(gateway.send("PUT", upload, token, onePart).statusCode(),
                                gateway.send("GET", upload, token, "").statusCode()));
            }
        }
    }
}
