package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * Sends a request again without its response format if the provider refuses that, and leaves the format out of later requests. The prompt has the schema
 * too. One for each agent; any thread.
 */
public final class FormatRefusals {
    /** Further calls wait this long for the answer to the first one with a format. A refusal comes quickly. */
    private static final Duration FIRST_ANSWER_TIMEOUT = Duration.ofSeconds(1);
    /** A format is tried again after this time, because the server may have been updated. */
    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final int MAX_REMEMBERED_FORMATS = 200;
    private static final Pattern NAMES_FORMAT = Pattern
            .compile(
                    "(?i)response.?format|output_config|text\\.format|schema|grammar|structured.output|guided.decoding");

    private final SequencedMap<List<Object>, Trial> trials = new LinkedHashMap<>();

    private enum Verdict {
        UNKNOWN,
        ACCEPTED,
        REFUSED
    }

    /** @param answered completes when the first call has its first answer, or the wait for it is over */
    private record Trial(long nanos, AtomicBoolean begun, CompletableFuture<Boolean> answered,
            AtomicReference<Verdict> verdict) {}

    /**
     * Blocks.
     *
     * @param target differs between the models that this agent calls
     */
    public Model.Answer call(String target, Model model, ModelApi api, JsonNode request) {
        var field = Dialect.of(api).formatField();
        if (!(request instanceof ObjectNode fields) || !fields.has(field)) {
            return model.call(api, request);
        }
        var plain = fields.objectNode();
        plain.setAll(fields);
        var trial = trial(List.of(target, plain.remove(field)));
        if (trial.begun().getAndSet(true)) {
            var _ = trial.answered().join();
        }
        if (trial.verdict().get() == Verdict.REFUSED) {
            return model.call(api, plain);
        }
        try {
            return attempt(trial, model, api, request, plain);
        } finally {
            trial.answered().complete(true);
        }
    }

    private static Model.Answer attempt(Trial trial, Model model, ModelApi api, JsonNode request, JsonNode plain) {
        var answer = model.call(api, request);
        if (answer.status() == 200) {
            trial.verdict().set(Verdict.ACCEPTED);
        }
        if (!mayBeRefusal(answer)) {
            return answer;
        }
        if (NAMES_FORMAT.matcher(answer.body()).find()) {
            // The next answer takes as long as the model works, and the other items should not wait for it.
            trial.verdict().compareAndSet(Verdict.UNKNOWN, Verdict.REFUSED);
            trial.answered().complete(true);
        }
        var second = model.call(api, plain);
        if (second.status() == 200) {
            trial.verdict().compareAndSet(Verdict.UNKNOWN, Verdict.REFUSED);
        }
        return second;
    }

    /** Most servers refuse a format with the status 400. Some versions of llama.cpp and Ollama use 500, and routers 404. */
    private static boolean mayBeRefusal(Model.Answer answer) {
        return Replies.refusal(answer)
                .filter(cause -> cause != ProviderQuirks.Refusal.CONTEXT && cause != ProviderQuirks.Refusal.MALFORMED)
                .filter(cause -> NAMES_FORMAT.matcher(answer.body()).find()
                        ? List.of(400, 404, 422, 500, 501).contains(answer.status())
                        : List.of(400, 422).contains(answer.status()) && !cause.affectsAllCalls())
                .isPresent();
    }

    private synchronized Trial trial(List<Object> key) {
        long now = System.nanoTime();
        while (!trials.isEmpty() && (trials.size() > MAX_REMEMBERED_FORMATS
                || now - trials.firstEntry().getValue().nanos() > LIFETIME.toNanos())) {
            trials.pollFirstEntry();
        }
        return trials.computeIfAbsent(key,
                _ -> new Trial(now, new AtomicBoolean(), new CompletableFuture<Boolean>().completeOnTimeout(false,
                        FIRST_ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                        new AtomicReference<>(Verdict.UNKNOWN)));
    }
}
