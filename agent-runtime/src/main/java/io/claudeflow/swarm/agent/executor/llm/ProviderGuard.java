package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.FormatRefusals;
import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.Replies;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the items of a task from sending one request each with a wrong key, an unknown model, a spent quota or a provider that is down. One for each agent; any thread. */
final class ProviderGuard {
    /** The agent's first calls wait this long for the answer to the very first one. A refusal comes quickly. */
    private static final Duration FIRST_ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REFUSAL_LIFETIME = Duration.ofSeconds(5);

    /** So many calls of a task go out at once. Its further calls wait for its first answer, because the key may have become wrong meanwhile. */
    private static final int MAX_UNCONFIRMED_CALLS = 16;
    private static final int MAX_REMEMBERED_TASKS = 1_000;

    private final LruCache<String, FirstCalls> firstCallsByTask = new LruCache<>(MAX_REMEMBERED_TASKS);
    private final AtomicBoolean called = new AtomicBoolean();
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();
    private final FormatRefusals formats = new FormatRefusals();
    private volatile @Nullable Refused last;

    /** How many calls a task has begun on this agent, and a future that completes when one of them has ended or the wait is over. */
    private record FirstCalls(AtomicLong begun, CompletableFuture<Boolean> answered) {}

    /** A retry of the task has other numbers of attempts, so it is not held back. */
    private record Refused(StepKey step, long nanos, String message) {
        boolean appliesTo(StepKey other) {
            return step.taskUid().equals(other.taskUid()) && step.attempt() == other.attempt()
                    && System.nanoTime() - nanos < REFUSAL_LIFETIME.toNanos();
        }
    }

    FormatRefusals formats() {
        return formats;
    }

    /** Blocks. Throws NoAnswerException, so that the step is not tried again. */
    Model.Answer call(StepKey step, Supplier<Model.Answer> request) {
        var first = firstCalls(step);
        if (called.getAndSet(true)) {
            var _ = answered.completeOnTimeout(false, FIRST_ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
        }
        if (first.begun().incrementAndGet() > MAX_UNCONFIRMED_CALLS) {
            var _ = first.answered().join();
        }
        var known = last;
        if (known != null && known.appliesTo(step)) {
            first.answered().complete(true);
            throw NoAnswerException.untilCorrected(known.message());
        }
        try {
            var answer = request.get();
            var refusal = Replies.refusal(answer).filter(ProviderQuirks.Refusal::affectsAllCalls).orElse(null);
            boolean down = refusal == ProviderQuirks.Refusal.DOWN;
            if (down || refusal != null && answer.status() / 100 == 4) {
                var message = (down ? "" : "the provider refuses the calls of this task: ") + Replies.explain(answer);
                last = new Refused(step, System.nanoTime(), message);
                throw NoAnswerException.untilCorrected(message);
            }
            return answer;
        } finally {
            answered.complete(true);
            first.answered().complete(true);
        }
    }

    private FirstCalls firstCalls(StepKey step) {
        return firstCallsByTask.get(step.taskUid() + "/" + step.attempt(),
                () -> new FirstCalls(new AtomicLong(), new CompletableFuture<Boolean>().completeOnTimeout(false,
                        FIRST_ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)));
    }
}
