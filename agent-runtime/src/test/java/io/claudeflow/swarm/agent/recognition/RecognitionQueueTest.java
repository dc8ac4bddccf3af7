package io.claudeflow.swarm.agent.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.WaitMessage;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RecognitionQueueTest {
    private static final Recognition READ = new Recognition("m", 1, 1, 0, Recognition.Legibility.LEGIBLE, "Total",
            List.of());

    private long seconds;
    private int requests;
    private int renderings;
    private final Set<String> shown = new HashSet<>();
    private final RecognitionQueue queue = new RecognitionQueue(1, () -> Duration.ofSeconds(seconds).toNanos(),
            () -> seconds++);

    /** The service fails with that code until that second. */
    private Recognition recognize(String task, ErrorCode code, long until) throws IOException {
        TextRecognizer service = _ -> {
            requests++;
            shown.add(queue.reasonToWait(task));
            return seconds < until
                    ? Future.failedFuture(new SwarmException(code, "the cause"))
                    : Future.succeededFuture(READ);
        };
        return queue.recognize(new RecognitionQueue.Caller(task, service, () -> true), this::render);
    }

    private byte[] render() {
        renderings++;
        return new byte[1];
    }

    private String failure(String task, ErrorCode code) {
        return String.valueOf(
                assertThrows(SwarmException.class, () -> recognize(task, code, Long.MAX_VALUE)).getMessage());
    }

    @Test
    void aPictureWaitsForAServiceThatReturns() throws IOException {
        assertEquals(READ, recognize("t", ErrorCode.UNAVAILABLE, 100));
        assertEquals(READ, recognize("t", ErrorCode.UNAVAILABLE, 200));
        assertEquals(Set.of(WaitMessage.RECOGNIZES, "it is starting, or does not answer"), shown);
    }

    @Test
    void aLongQueueAndAFetchGetMorePatience() throws IOException {
        assertEquals(READ, recognize("t", ErrorCode.EXHAUSTED, 1_000));
        assertEquals(READ, recognize("t", RecognitionApi.MODEL_LOADING, 2_000));
        assertEquals(Set.of(WaitMessage.RECOGNIZES, WaitMessage.FETCHES), shown);
    }

    @Test
    void thePicturesOfATaskWaitOnlyOnceForAServiceThatStaysAway() throws IOException {
        for (int picture = 0; picture < 600; picture++) {
            assertTrue(failure("t", ErrorCode.UNAVAILABLE).contains("not been available for 2 minutes: the cause"));
        }
        assertEquals(120, seconds);
        assertEquals(1, renderings);
        assertEquals(READ, recognize("next", ErrorCode.UNAVAILABLE, 130));
        seconds += 30;
        assertEquals(READ, recognize("t", ErrorCode.UNAVAILABLE, 0));
    }

    @Test
    void aModelThatCannotBeFetchedIsNotAskedForByEachPicture() {
        assertEquals("the cause", failure("t", RecognitionApi.MODEL_NOT_LOADED));
        assertEquals("the cause", failure("t", RecognitionApi.MODEL_NOT_LOADED));
        assertEquals(1, requests);
    }

    @Test
    void aPictureThatTheServiceCannotReadAffectsNoOther() throws IOException {
        assertEquals("the cause", failure("t", RecognitionApi.UNREADABLE_PICTURE));
        assertEquals("the cause", failure("t", ErrorCode.INDETERMINATE));
        assertEquals(1 + 3, requests);
        assertEquals(READ, recognize("t", ErrorCode.UNAVAILABLE, 0));
    }

    @Test
    void aPictureIsNotRenderedBeforeItsTurnAndAStoppedStepGivesItsTurnBack() throws IOException {
        var polls = new AtomicInteger();
        TextRecognizer busy = _ -> {
            var second = new RecognitionQueue.Caller("t", _ -> Future.succeededFuture(READ),
                    () -> polls.getAndIncrement() == 0);
            assertThrows(CancellationException.class, () -> queue.recognize(second, this::render));
            return Promise.<Recognition>promise().future();
        };
        assertThrows(CancellationException.class, () -> queue
                .recognize(new RecognitionQueue.Caller("t", busy, () -> polls.get() == 0), this::render));
        assertEquals(1, renderings);
        assertEquals(READ, recognize("t", ErrorCode.UNAVAILABLE, 0));
    }
}
