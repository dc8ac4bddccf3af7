package io.claudeflow.swarm.agent.adapter.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.InvalidProtocolBufferException;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.memory.v1.DataReplies;
import io.claudeflow.swarm.mesh.memory.v1.DataRequests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The gateway of these tests answers a request in a batch with the status at the end of its path, and any other request with 200. */
@ExtendWith(VertxExtension.class)
class MemoryClientTest {
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final String KEPT = "/v1/memory/swarm.reuse/name/";

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private Vertx vertx;
    private MemoryClient client;

    @BeforeEach
    void start(Vertx given, @TempDir Path folder) throws IOException {
        vertx = given;
        var server = vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> answer(request, body)))
                .listen(0, "127.0.0.1")
                .await();
        client = new MemoryClient(vertx, "http://127.0.0.1:" + server.actualPort(), Certificates.NONE,
                new TokenFile(vertx, Files.writeString(folder.resolve("token"), "secret")));
    }

    private void answer(HttpServerRequest request, Buffer body) {
        if (!TaskData.BATCH_PATH.equals(request.path())) {
            heard.add("alone " + request.path());
            var _ = request.response().end();
            return;
        }
        try {
            var replies = DataReplies.newBuilder();
            for (var one : DataRequests.parseFrom(body.getBytes()).getRequestsList()) {
                heard.add(one.getPath());
                replies.addRepliesBuilder().setStatus(Integer.parseInt(one.getPath().replaceFirst(".*/", "")));
            }
            var _ = replies.getReplies(0).getStatus() == 1
                    ? request.connection().close()
                    : request.response().end(Buffer.buffer(replies.build().toByteArray()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private List<Integer> statuses(Function<MemoryClient, List<Future<MemoryClient.Reply>>> requests) {
        return Future.<List<Future<MemoryClient.Reply>>>future(
                sent -> vertx.runOnContext(_ -> sent.complete(requests.apply(client))))
                .await()
                .stream()
                .map(reply -> reply.await().status())
                .toList();
    }

    @Test
    void writesOvertakeLookupsAndEachRequestGetsItsOwnStatus() {
        assertEquals(List.of(404, 507), statuses(memory -> List.of(memory.get(KEPT + 404, DEADLINE),
                memory.put("/v1/logs/t/task/507", new byte[1], DEADLINE))));
        assertEquals(List.of("/v1/logs/t/task/507", KEPT + 404), heard);
    }

    @Test
    void aRequestThatTheGatewayHasNotDoneIsSentAgainByItself() {
        assertEquals(List.of(404, 200),
                statuses(memory -> List.of(memory.get(KEPT + 404, DEADLINE), memory.get(KEPT + 503, DEADLINE))));
        assertEquals(List.of(KEPT + 404, KEPT + 503, "alone " + KEPT + 503), heard);
    }

    @Test
    void aRequestWhoseBatchBreaksOffBeforeItsDeadlineIsSentAgainByItself() {
        assertEquals(List.of(200), statuses(memory -> List.of(memory.get(KEPT + 1, DEADLINE))));
        assertEquals(List.of(KEPT + 1, "alone " + KEPT + 1), heard);
    }

    @Test
    void aLongValueTravelsAlone() {
        assertEquals(List.of(200),
                statuses(memory -> List.of(memory.put("/v1/logs/t/task/1", new byte[100_000], DEADLINE))));
        assertEquals(List.of("alone /v1/logs/t/task/1"), heard);
    }
}
