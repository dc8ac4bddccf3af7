package io.claudeflow.swarm.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.llm.Replies;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays real providers' answers through the gateway and the agent's reader. Only scripts ask for streams, so a stream has to be counted
 * and to arrive unchanged.
 */
@Tag("thorough")
class RecordedAnswersIT {
    private static final double MIN_SHARE = 0.99;
    private static final int MAX_REASON_CHARS = 300;

    @Test
    void recordedAnswersGiveTheirTextCallsAndTokens(@TempDir Path temporary) throws IOException {
        var variable = System.getenv("SWARM_TEST_RECORDINGS");
        assumeTrue(variable != null,
                "SWARM_TEST_RECORDINGS names no folder with recordings, such as tests/models/cassettes of pydantic/pydantic-ai");
        var folder = Path.of(Objects.requireNonNull(variable));
        var wrong = new ArrayList<String>();
        int count = 0;
        try (var gateway = new TestGateway(temporary); var files = Files.walk(folder)) {
            for (var file : files.filter(one -> one.toString().endsWith(".yaml")).sorted().toList()) {
                for (var recording : Recording.in(folder, file)) {
                    count++;
                    try {
                        replay(gateway, recording);
                    } catch (AssertionError | RuntimeException e) {
                        var reason = String.valueOf(e.getMessage()).replace('\n', ' ');
                        wrong.add(recording.name() + ": "
                                + (reason.length() <= MAX_REASON_CHARS
                                        ? reason
                                        : reason.substring(0, MAX_REASON_CHARS) + "…"));
                    }
                }
            }
        }
        var report = (count - wrong.size()) + " of " + count + " recorded answers are right\n"
                + String.join("\n", wrong);
        System.out.println(report);
        assertTrue(count > 0 && count - wrong.size() >= MIN_SHARE * count, report);
    }

    private static void replay(TestGateway gateway, Recording recording) {
        gateway.ended.clear();
        gateway.answers.add(response -> {
            var _ = response.setStatusCode(recording.status())
                    .putHeader("Content-Type", recording.contentType())
                    .putHeader(GatewayProtocol.SHOULD_RETRY, "false")
                    .end(recording.body());
        });
        var response = gateway
                .post(gateway.url, recording.api().path(),
                        recording.streams() ? "{'stream':true,'stream_options':{'include_usage':true}}" : "{}")
                .join();
        Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> !gateway.ended.isEmpty());
        assertEquals(recording.status(), response.statusCode(), "status");
        assertTrue(recording.body().equals(response.body()), "the gateway has changed the body");
        var counted = gateway.ended.getFirst().usage();
        // An answer without usage is estimated.
        assertEquals(recording.usage().orElse(recording.status() == 200 ? counted : TokenUsage.NONE), counted,
                "tokens");
        if (recording.streams()) {
            return;
        }
        var answer = new Model.Answer(response.statusCode(), response.body(), 0);
        if (recording.hasAnswer()) {
            check(recording, Replies.read(recording.api(), answer, ""));
        } else if (Recording.parse(recording.body()).at("/error/failed_generation").isTextual()) {
            assertEquals(List.of(), Replies.read(recording.api(), answer, "").calls(), "a refused call");
        } else {
            assertThrows(SwarmException.class, () -> Replies.read(recording.api(), answer, ""));
        }
    }

    private static void check(Recording recording, Entry.Reply reply) {
        assertEquals(recording.text(), reply.text().strip(), "text");
        var calls = recording.isCutOff() ? List.<Recording.Call>of() : recording.calls();
        assertEquals(calls.size(), reply.calls().size(), "calls");
        for (int at = 0; at < calls.size(); at++) {
            var call = reply.calls().get(at);
            assertFalse(call.id().isEmpty(), "a call has no id");
            assertEquals(calls.get(at), new Recording.Call(calls.get(at).id().isEmpty() ? "" : call.id(), call.tool(),
                    Recording.arguments(call.arguments())));
        }
        if (!recording.isCutOff() && calls.stream().noneMatch(call -> call.id().isEmpty())) {
            assertNotNull(reply.raw(), "the turn is dropped");
            assertTrue(recording.turn().equals(Recording.parse(Objects.requireNonNull(reply.raw()))),
                    "the turn is changed");
        }
    }
}
