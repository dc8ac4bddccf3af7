package io.claudeflow.swarm.agent.executor.llm;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.llm.Conversation;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PostponedCheckpointTest implements ResultStore {
    private static final String LONG = "x".repeat(Conversation.INLINE_BYTES + 1);

    private final List<String> written = new CopyOnWriteArrayList<>();
    private final Promise<Void> kept = Promise.promise();

    private PostponedCheckpoint checkpoint(Vertx vertx, Future<Void> resultStored) {
        return new PostponedCheckpoint(vertx,
                new LlmStep.Quiet(data -> written.add(new String(data.bytes(), StandardCharsets.UTF_8)), resultStored),
                "task", this);
    }

    private PostponedCheckpoint checkpoint(Vertx vertx) {
        return checkpoint(vertx, Promise.<Void>promise().future());
    }

    @Test
    void anAnswerIsWrittenOnlyIfItsResultIsNotStoredSoon(Vertx vertx) {
        vertx.runOnContext(_ -> {
            Promise<Void> stored = Promise.promise();
            var quick = checkpoint(vertx, stored.future());
            var slow = checkpoint(vertx);
            quick.set("quick", true);
            slow.set("slow", true);
            assertTrue(quick.beforeResult(false).isComplete() && slow.beforeResult(false).isComplete());
            stored.complete();
        });

        await().until(() -> written.contains("slow"));
        assertEquals(List.of("slow"), written);
    }

    @Test
    void theConversationOfAFailedStepIsWrittenBeforeItsResult(Vertx vertx) {
        var checkpoint = checkpoint(vertx);
        checkpoint.set("prompt", false);

        assertTrue(checkpoint.beforeResult(true).succeeded());
        assertEquals(List.of("prompt"), written);
    }

    @Test
    void anEarlierCheckpointDoesNotStayIncomplete(Vertx vertx) {
        var checkpoint = checkpoint(vertx);
        checkpoint.replace();
        checkpoint.set("whole", false);

        assertTrue(checkpoint.beforeResult(false).succeeded());
        assertEquals(List.of("whole"), written);
    }

    @Test
    void aLongConversationGoesToTheMemory(Vertx vertx) {
        var checkpoint = checkpoint(vertx);
        checkpoint.set(LONG, false);
        var ready = checkpoint.beforeResult(true);
        assertFalse(ready.isComplete());
        kept.complete();

        assertEquals(Sha256.hex(LONG), ConversationPart.parse(written.getFirst()).earlier());
    }

    @Test
    void aFullMemoryLeavesItToTheLedger(Vertx vertx) {
        var checkpoint = checkpoint(vertx);
        checkpoint.set(LONG, false);
        kept.fail("full");

        assertTrue(checkpoint.beforeResult(true).succeeded());
        assertEquals(List.of(LONG), written);
    }

    @Test
    void oneThatHasWaitedForTheMemoryDoesNotReplaceALaterOne(Vertx vertx) {
        var checkpoint = checkpoint(vertx);
        checkpoint.set(LONG, false);
        var ready = checkpoint.beforeResult(true);
        checkpoint.replace();
        kept.complete();

        assertTrue(ready.succeeded());
        assertEquals(List.of(), written);
    }

    @Override
    public Future<Void> keep(String taskUid, String name, byte[] result) {
        return kept.future();
    }

    @Override
    public Future<Void> keepText(String taskUid, String content, String text) {
        return Future.failedFuture("not used");
    }

    @Override
    public Future<byte[]> read(String name) {
        return Future.failedFuture("not used");
    }
}
