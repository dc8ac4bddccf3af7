package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.memory.v1.DataReply;
import io.claudeflow.swarm.mesh.memory.v1.DataRequest;
import io.claudeflow.swarm.mesh.memory.v1.DataRequests;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs, long results and conversations over HTTP and the bus. */
class TaskDataIT {
    private static TestGateway gateway;
    private static String coder;
    private static String tester;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        coder = gateway.agent("demo-coder-0");
        tester = gateway.agent("demo-tester-0");
        gateway.awaitReady();
        Awaitility.await().until(() -> get(tester, "any").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> get(String token, String path) {
        return gateway.send("GET", "/v1/memory/" + path, token, "");
    }

    private static int put(String token, String path, String body, String... headers) {
        return OpenApi.checked(gateway.send("PUT", "/v1/" + path, token, body, headers)).statusCode();
    }

    @Test
    void onlyItsWriterReplacesALogAndNoAgentReadsIt() {
        assertEquals(204, put(coder, "logs/t/sub.a/1", ""));
        assertEquals(204, put(coder, "logs/t/sub.a/1", "done ✓"));

        assertEquals(403, put(tester, "logs/t/sub.a/1", "other"));
        assertEquals(403, put(tester, "memory/swarm.logs/t/sub.a/2", "other"));
        assertEquals(403, put(tester, "memory/swarm.origins/default/other", "other"));
        assertEquals(400, put(coder, "logs/t/Sub/1", ""));
        assertEquals(404, get(coder, "swarm.logs/t/sub.a/1").statusCode());
        assertEquals("{\"entries\":[]}", get(coder, "swarm.logs").body());
        var listed = (MemoryReply.Logs) gateway.ask(new MemoryCommand.ListLogs("t"));
        assertEquals(List.of("sub.a/1 8"), listed.logs().stream().map(log -> log.name() + " " + log.bytes()).toList());
        assertEquals(new MemoryReply.LogTexts(Map.of("sub.a/1", "done ✓")),
                gateway.ask(new MemoryCommand.ReadLogs("t", List.of("sub.a/1", "sub.a/2"))));
    }

    @Test
    void noRequestOfAnAgentReachesTheCorrectionsOfPeople() {
        var person = gateway.tokens.ofUser();
        assertEquals(201, put(person, "memory/swarm.corrections/ada/0", "12", "Swarm-Shared-With", "*"));

        for (var request : List.of("GET /ada/0", "HEAD /ada/0", "PUT /ada/1", "PATCH /ada/0", "DELETE /ada/0",
                "POST /ada/0?op=increment", "POST /ada/0?op=append", "POST /batch", "GET ", "GET ?watch",
                "GET ?near=total")) {
            var parts = request.split(" ", -1);
            assertEquals(403,
                    gateway.send(parts[0], "/v1/memory/swarm.corrections" + parts[1], coder, "").statusCode(), request);
        }
        assertEquals("12", get(person, "swarm.corrections/ada/0").body());
    }

    @Test
    void reusingAKeptResultRenewsItsExpiry() {
        var person = gateway.tokens.ofUser();
        assertEquals(201, put(person, "memory/swarm.reuse/monthly/a", "{}", "Swarm-TTL", "3600"));

        assertEquals("{}", get(coder, "swarm.reuse/monthly/a").body());
        Awaitility.await()
                .until(() -> get(person, "swarm.reuse/monthly/a").headers().firstValueAsLong("Swarm-TTL").orElseThrow(),
                        seconds -> seconds > Duration.ofDays(99).toSeconds());
    }

    @Test
    void agentsShareAResultButCannotChangeIt() {
        var digest = Sha256.hex("long");
        var path = "memory/results/" + digest;
        assertEquals(ErrorCode.NOT_FOUND,
                assertThrows(SwarmException.class, () -> gateway.ask(new MemoryCommand.ReadResult(digest))).code());

        assertEquals(201, put(coder, path, "long", TaskData.TASK_HEADER, "t"));
        assertEquals(200, put(tester, path, "long", TaskData.TASK_HEADER, "u"));

        assertEquals(400, put(coder, path, "other", TaskData.TASK_HEADER, "t"));
        assertEquals(400, put(coder, path, "long", TaskData.TASK_HEADER, "t/1"));
        assertEquals(403, put(coder, path, "other"));
        assertEquals("long", get(tester, "results/" + digest).body());
        assertEquals(new MemoryReply.Result("long"), gateway.ask(new MemoryCommand.ReadResult(digest)));
    }

    @Test
    void onlyItsWriterContinuesAConversation() {
        assertEquals(201, put(coder, "memory/conversations/t/1", "a", TaskData.TASK_HEADER, "t"));
        assertEquals(200, put(coder, "memory/conversations/t/1", "ab", TaskData.TASK_HEADER, "t"));
        assertEquals(403, put(tester, "memory/conversations/t/1", "ac", TaskData.TASK_HEADER, "t"));
    }

    @Test
    void aJobKeepsEveryPartOfItsConversations() throws IOException {
        var first = "{\"format\":1,\"entries\":[]}";
        var second = "{\"format\":1,\"earlier\":\"" + Sha256.hex(first) + "\"}";
        Stream.of(first, second)
                .forEach(part -> put(coder, "memory/results/" + Sha256.hex(part), part, TaskData.TASK_HEADER, "job"));
        put(coder, "memory/conversations/job/1",
                Json.write(Map.of("checkpoint", Json.write(Map.of("earlier", Sha256.hex(second))))),
                TaskData.TASK_HEADER, "job");
        var queries = List.of("conversations?prefix=job/", "results?prefix=" + Sha256.hex(first));
        queries.forEach(query -> assertTrue(get(gateway.tokens.ofUser(), query).body().contains("expires"), query));

        gateway.ask(new MemoryCommand.KeepWithTask("job", List.of(), true));

        for (var query : queries) {
            var entries = Json.MAPPER.readTree(get(gateway.tokens.ofUser(), query).body()).path("entries");
            assertTrue(entries.size() == 1 && !entries.toString().contains("expires"), entries::toString);
        }
    }

    private static DataRequest reading(String path) {
        return DataRequest.newBuilder().setPath("/v1/" + path).build();
    }

    private static DataRequest writing(String path, String content) {
        return reading(path).toBuilder().setContent(ByteString.copyFromUtf8(content)).setTaskUid("b").build();
    }

    private static List<Integer> statuses(List<DataReply> replies) {
        return replies.stream().map(DataReply::getStatus).toList();
    }

    @Test
    void eachRequestOfABatchHasItsOwnRightsAndStatus() throws IOException, InterruptedException {
        var person = gateway.tokens.ofUser();
        var digest = Sha256.hex("batch");
        put(person, "memory/swarm.reuse/batch/a", "{}", "Swarm-TTL", "3600");
        put(person, "memory/team/private", "secret", "Swarm-Shared-With", "analyst-7");
        put(tester, "logs/b/taken/1", "");
        var requests = new LinkedHashMap<DataRequest, Integer>();
        requests.put(reading("memory/swarm.reuse/batch/a"), 200);
        requests.put(reading("memory/swarm.reuse/batch/b"), 404);
        requests.put(reading("memory/team/private"), 404);
        requests.put(reading("memory/swarm.corrections/ada/0"), 403);
        requests.put(reading("memory/team/../private"), 400);
        requests.put(reading("logs/b/taken/1"), 400);
        requests.put(reading("recognitions/b/" + Sha256.hex("none")), 404);
        requests.put(writing("memory/conversations/b/1", "text"), 201);
        requests.put(writing("memory/results/" + digest, "batch"), 201);
        requests.put(writing("memory/swarm.reuse/batch/b", "{}"), 400);
        requests.put(writing("memory/team/private", "other"), 400);
        requests.put(writing("logs/b/task/1", ""), 204);
        requests.put(writing("logs/b/taken/1", "other"), 403);
        requests.put(writing("logs/foreign/task/1", "text"), 403);
        requests.put(writing("texts/b/" + digest, "text"), 204);
        requests.put(writing("texts/foreign/" + digest, "text"), 403);
        requests.put(writing("recognitions/b/" + digest, "{}"), 204);

        var replies = gateway.batch(coder, List.copyOf(requests.keySet()));

        assertEquals(List.copyOf(requests.values()), statuses(replies));
        assertEquals("{}", replies.getFirst().getBody().toStringUtf8());
        assertEquals("text", get(person, "conversations/b/1").body());
        assertEquals("text", get(person, "swarm.texts/" + digest).body());
        assertEquals("secret", get(person, "team/private").body());
        assertTrue(gateway.metrics().contains("swarm_memory_requests_total{operation=\"text\",status=\"403\"}"));
        Awaitility.await()
                .until(() -> get(person, "swarm.reuse/batch/a").headers().firstValueAsLong("Swarm-TTL").orElseThrow(),
                        seconds -> seconds > Duration.ofDays(99).toSeconds());
    }

    @Test
    void aBatchAndItsAnswerAreLimited() throws IOException, InterruptedException {
        put(gateway.tokens.ofUser(), "memory/team/long", "x".repeat(600_000));

        assertEquals(List.of(200, 200, 503),
                statuses(gateway.batch(coder, Collections.nCopies(3, reading("memory/team/long")))));
        var tooMany = DataRequests.newBuilder()
                .addAllRequests(Collections.nCopies(TaskData.MAX_BATCH + 1, reading("memory/a/b")));
        assertTrue(gateway
                .send("POST", TaskData.BATCH_PATH, coder,
                        new String(tooMany.build().toByteArray(), StandardCharsets.US_ASCII))
                .body()
                .contains("too many"));
        assertEquals(400, gateway.send("POST", TaskData.BATCH_PATH, coder, "noise").statusCode());
        assertEquals(401, gateway.send("POST", TaskData.BATCH_PATH, "noise", "").statusCode());
    }

    @Test
    void aRefusedResultDoesNotKeepTheOthersFromBeingKept() {
        var items = Stream.of(new MemoryCommand.KeepResult("bus/lost", "head and tail", true),
                new MemoryCommand.KeepResult("bus/whole", "answer", false))
                .map(result -> new MemoryCommand.KeepForReuse.Item(result, List.of(), null))
                .toList();

        var outcomes = ((MemoryReply.Outcomes) gateway.ask(new MemoryCommand.KeepForReuse(items))).items();

        assertEquals(ErrorCode.NOT_FOUND, outcomes.getFirst().failure());
        assertEquals(MemoryReply.Outcome.DONE, outcomes.getLast());
        assertTrue(get(coder, "swarm.reuse/bus/whole").body().contains("answer"));
    }

    @Test
    void theStoredFormatIsUnchanged() throws IOException {
        put(coder, "logs/golden/task/1", "text");
        put(coder, "memory/conversations/golden/1", "text", TaskData.TASK_HEADER, "golden");

        var lines = new ArrayList<String>();
        for (var query : List.of("swarm.logs?prefix=golden", "conversations?prefix=golden",
                "swarm.owners?prefix=conversations/golden")) {
            var entry = Json.MAPPER.readTree(get(gateway.tokens.ofUser(), query).body()).path("entries").path(0);
            lines.add(Stream.of("key", "owner", "type", "tags", "sharedWith")
                    .map(field -> field + "=" + entry.path(field))
                    .collect(Collectors.joining(" ")));
        }
        assertEquals(Files.readAllLines(Path.of("src/test/resources/golden/task-data-1.txt")), lines);
    }
}
