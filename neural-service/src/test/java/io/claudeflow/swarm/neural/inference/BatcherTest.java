package io.claudeflow.swarm.neural.inference;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatcherTest {
    private final Deque<Runnable> thread = new ArrayDeque<>();
    private final List<String> calls = new ArrayList<>();
    private final Deadline deadline = new Deadline(Deadline.MAX_TIMEOUT);
    private final Batcher batcher = new Batcher(Echo::new, thread::add, 1);
    private Runnable meanwhile = () -> {};

    /** Returns its input, unless that has a negative number. */
    private final class Echo implements Engine.Session {
        @Override
        public Signature signature() {
            return new Signature(List.of(), List.of());
        }

        @Override
        public List<Tensor> run(List<Tensor> inputs, Consumer<Runnable> running) {
            calls.add(Arrays.toString(inputs.getFirst().shape()));
            running.accept(() -> calls.add("abort"));
            meanwhile.run();
            if (Arrays.toString(inputs.getFirst().floats()).contains("-")) {
                throw new SwarmException(NeuralCodes.INFERENCE_FAILED, "negative");
            }
            return inputs;
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    private Future<String> submit(float... row) {
        return batcher.submit(List.of(Tensor.of("x", row, 1, row.length)), 3, deadline)
                .map(outputs -> Arrays.toString(outputs.getFirst().floats()))
                .otherwise(cause -> ((SwarmException) cause).code().name());
    }

    private String results(List<Future<String>> requests) {
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
        return requests.stream().map(Future::result).collect(Collectors.joining(" "));
    }

    @Test
    void whatWaitsIsJoinedUpToTheMaximumIfItsShapeFits() {
        assertEquals("[1.0] [2.0] [3.0] [4.0] [5.0, 6.0]",
                results(List.of(submit(1), submit(2), submit(3), submit(4), submit(5, 6))));
        assertEquals(List.of("[3, 1]", "[1, 1]", "[1, 2]"), calls);
    }

    @Test
    void oneBadRequestFailsAlone() {
        assertEquals("[1.0] InferenceFailed [3.0]", results(List.of(submit(1), submit(-2), submit(3))));
    }

    @Test
    void aFullQueueRefusesAndWhatNobodyWaitsForIsNotRun() {
        var all = Stream.generate(() -> submit(1)).limit(Batcher.MAX_WAITING + 1).toList();
        deadline.cancel();
        assertEquals("DeadlineExceeded ".repeat(Batcher.MAX_WAITING) + "Exhausted", results(all));
        assertEquals(List.of(), calls);
    }

    @Test
    void aRunIsAbortedOnlyAfterItsDeadlineAndNeverLosesItsSession() {
        meanwhile = () -> {
            batcher.abortOverdue();
            deadline.cancel();
            batcher.abortOverdue();
            batcher.close();
            calls.add("idle " + batcher.idleFor(Duration.ZERO));
        };
        results(List.of(submit(1)));
        assertEquals(List.of("[1, 1]", "abort", "abort", "idle false", "close"), calls);
    }
}
