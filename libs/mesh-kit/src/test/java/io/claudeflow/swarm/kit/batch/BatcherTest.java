package io.claudeflow.swarm.kit.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BatcherTest {
    private static final Duration NEVER = Duration.ofHours(1);

    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final Context context;

    private record Sent(List<String> requests, Promise<List<String>> answers) {
        List<String> answer() {
            answers.complete(requests.stream().map(request -> request + " done").toList());
            return requests;
        }
    }

    BatcherTest(Vertx vertx) {
        context = vertx.getOrCreateContext();
    }

    private Batcher<String, String> batcher(int requests, long bytes, Duration overdue) {
        return new Batcher<>(context, new Batcher.Limits(requests, bytes, overdue), String::length,
                batch -> Future.future(answers -> sent.add(new Sent(batch, answers))));
    }

    private <T> T onContext(Supplier<T> call) {
        return Future.<T>future(done -> context.runOnContext(_ -> done.complete(call.get()))).await();
    }

    private List<Future<String>> add(Batcher<String, String> batcher, String... requests) {
        return onContext(() -> Stream.of(requests)
                .map(request -> request.startsWith("begin") ? batcher.addPatient(request) : batcher.add(request))
                .toList());
    }

    @Test
    void requestsThatArriveDuringABatchTravelTogetherAndGetTheirOwnAnswers() throws InterruptedException {
        var batcher = batcher(64, 1_000, NEVER);
        add(batcher, "a");
        var first = sent.take();
        var second = add(batcher, "b").getFirst();
        var third = add(batcher, "c").getFirst();

        assertEquals(List.of("a"), first.answer());
        assertEquals(List.of("b", "c"), sent.take().answer());
        assertEquals(List.of("b done", "c done"), List.of(second.await(), third.await()));
    }

    @Test
    void aBatchKeepsItsLimitsAndALongRequestTravelsAlone() throws InterruptedException {
        add(batcher(2, 4, NEVER), "a", "b", "c", "longer", "d");

        assertEquals(List.of("a", "b"), sent.take().answer());
        assertEquals(List.of("c"), sent.take().answer());
        assertEquals(List.of("longer"), sent.take().answer());
        assertEquals(List.of("d"), sent.take().answer());
    }

    @Test
    void anAnsweredItemIsStoredBeforeFurtherItemsBegin() throws InterruptedException {
        var batcher = batcher(2, 1_000, NEVER);
        add(batcher, "begin 1", "begin 2", "begin 3", "begin 4");
        var first = sent.take();
        add(batcher, "store 0");

        assertEquals(List.of("begin 1", "begin 2"), first.answer());
        assertEquals(List.of("store 0", "begin 3"), sent.take().answer());
        assertEquals(List.of("begin 4"), sent.take().answer());
    }

    @Test
    void aFailedBatchFailsOnlyItsOwnRequests() throws InterruptedException {
        var answers = add(batcher(1, 1_000, NEVER), "a", "b");
        sent.take().answers().fail(new SwarmException(ErrorCode.UNAVAILABLE, "away"));
        sent.take().answer();

        assertEquals("away", assertThrows(SwarmException.class, answers.getFirst()::await).getMessage());
        assertEquals("b done", answers.getLast().await());
    }

    @Test
    void overdueBatchesHoldUpNewWorkButNotWorkThatIsUnderWay() throws InterruptedException {
        var batcher = batcher(1, 1_000, Duration.ofMillis(1));
        add(batcher, "begin 1", "begin 2", "begin 3", "begin 4", "begin 5");
        var silent = List.of(sent.take(), sent.take(), sent.take(), sent.take());
        add(batcher, "store 0");

        assertEquals(List.of("store 0"), sent.take().answer());
        assertNull(onContext(sent::peek));
        silent.getFirst().answer();
        assertEquals(List.of("begin 5"), sent.take().answer());
    }
}
