package io.claudeflow.swarm.gateway.adapter.http;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the usage from an answer, or from its server-sent events. It estimates what the provider does not report. */
final class UsageMeter {
    private static final int BYTES_PER_TOKEN = 4;
    private static final int MAX_LINE_LENGTH = 32 << 20;
    /** A larger number is not the cost of a call in dollars. */
    private static final double MAX_COST = 10_000;
    private static final String DATA = "data:";
    /** The fields of a stream's events with what the model has written. */
    private static final Pattern WRITTEN = Pattern.compile(
            "\"(?:content|text|delta|arguments|partial_json|thinking|reasoning|reasoning_content)\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)*+)");
    private static final Pattern USAGE = Pattern.compile("\"usage\"\\s*:\\s*\\{[^{}]*+(\\{[^{}]*+}[^{}]*+)*+}");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?([eE]-?\\d+)?");
    private static final List<JsonPointer> USAGE_PLACES = ErrorBodies.pointers(ProviderQuirks.USAGE_PLACES);
    private static final List<JsonPointer> CACHE_READS = ErrorBodies.pointers(ProviderQuirks.CACHE_READ_FIELDS);
    private static final List<JsonPointer> CACHE_WRITES = ErrorBodies.pointers(ProviderQuirks.CACHE_WRITE_FIELDS);
    private static final List<JsonPointer> OUTPUTS = ErrorBodies
            .pointers(List.of("/completion_tokens", "/output_tokens"));

    private final ModelRequest request;
    private Buffer partial = Buffer.buffer();
    private long input;
    private long cached;
    private long cacheWrites;
    private long output;
    private long estimatedOutput;
    private boolean finalCount;
    private boolean wholeAnswer;
    private @Nullable BigDecimal reportedCost;
    private @Nullable String serviceTier;

    UsageMeter(ModelRequest request) {
        this.request = request;
    }

    /** Reads Gemini's header with the tier, and LiteLLM's with the cost. That has 0 for a stream and for a model that LiteLLM has no price for. */
    void headers(MultiMap headers) {
        serviceTier = headers.get("x-gemini-service-tier");
        var cost = headers.get("x-litellm-response-cost");
        if (cost != null && NUMBER.matcher(cost).matches()) {
            takeCost(Double.parseDouble(cost));
        }
    }

    /** A cost of 0 often stands for an unknown one, so the model's price applies then. */
    private void takeCost(double dollars) {
        if (dollars > 0 && dollars < MAX_COST) {
            reportedCost = BigDecimal.valueOf(dollars).setScale(12, RoundingMode.HALF_UP).stripTrailingZeros();
        }
    }

    /** Reads a whole answer. Returns the status that it should have had if it is an error; see {@link ErrorBodies#status}. */
    OptionalInt answer(Buffer body) {
        var text = body.toString();
        if (request.embeds() && !ErrorBodies.hasError(text)) {
            // Megabytes of vectors are not parsed on the event loop, and are no tokens.
            var usage = USAGE.matcher(text);
            text = usage.find() ? "{" + usage.group() + "}" : "{}";
        }
        var json = ErrorBodies.parse(text);
        estimatedOutput = request.embeds() ? 0 : body.length() / BYTES_PER_TOKEN;
        var _ = read(json);
        var error = request.generates() ? ErrorBodies.status(json) : OptionalInt.empty();
        wholeAnswer = error.isEmpty();
        return error;
    }

    /** Reads the next piece of a stream, and returns the complete lines that the client gets. */
    Buffer events(Buffer chunk) {
        var passed = Buffer.buffer(chunk.length());
        int from = 0;
        for (int at = 0; at < chunk.length(); at++) {
            if (chunk.getByte(at) == '\n') {
                partial.appendBuffer(chunk, from, at + 1 - from);
                from = at + 1;
                passed.appendBuffer(rest());
            }
        }
        partial.appendBuffer(chunk, from, chunk.length() - from);
        return partial.length() > MAX_LINE_LENGTH ? passed.appendBuffer(rest()) : passed;
    }

    /** Reads the line that has begun, and returns it unless the client does not expect it. */
    Buffer rest() {
        var line = partial;
        partial = Buffer.buffer();
        var text = line.toString();
        if (!text.startsWith(DATA)) {
            return line;
        }
        if (text.contains("delta")) {
            estimatedOutput += WRITTEN.matcher(text)
                    .results()
                    .mapToLong(piece -> Math.ceilDiv(piece.group(1).getBytes(StandardCharsets.UTF_8).length,
                            BYTES_PER_TOKEN))
                    .sum();
        }
        boolean onlyUsage = text.contains("_tokens") && read(ErrorBodies.parse(text.substring(DATA.length())));
        return onlyUsage && request.hidesUsage() ? Buffer.buffer() : line;
    }

    /** Returns whether the JSON is a chunk of a chat that has the usage and no choices. */
    private boolean read(JsonNode json) {
        // An event of Responses has the answer as its field.
        var tier = (json.has("response") ? json.path("response") : json).path(ModelRequest.SERVICE_TIER);
        serviceTier = tier.isTextual() ? tier.asText() : serviceTier;
        for (var place : USAGE_PLACES) {
            var usage = json.at(place);
            if (usage.isObject()) {
                // Anthropic's first event has only the input's count.
                finalCount |= !json.path("type").asText().equals("message_start");
                take(usage);
                return json.path("choices").isEmpty();
            }
        }
        return false;
    }

    /** Counts in a stream are cumulative. Anthropic's totals leave out the iterations of a compaction and of an advisor. */
    private void take(JsonNode usage) {
        input = Math.max(input, count(usage, UsageMeter::input));
        cached = Math.max(cached, count(usage, part -> max(part, CACHE_READS)));
        cacheWrites = Math.max(cacheWrites, count(usage, part -> max(part, CACHE_WRITES)));
        output = Math.max(output, count(usage, part -> max(part, OUTPUTS)));
        // xAI and Gemini count the reasoning only in the total.
        output = Math.max(output, input == 0 ? 0 : usage.path("total_tokens").asLong() - input);
        // With a user's own key at OpenRouter, the cost is only OpenRouter's fee.
        takeCost(usage.path("cost").doubleValue() + (usage.path("is_byok").asBoolean()
                ? usage.at("/cost_details/upstream_inference_cost").doubleValue()
                : 0));
    }

    /** OpenAI's input includes the cached tokens, and Anthropic's does not. */
    private static long input(JsonNode usage) {
        long prompt = usage.path("prompt_tokens").asLong();
        return prompt > 0
                ? prompt
                : usage.path("input_tokens").asLong() + usage.path("cache_read_input_tokens").asLong()
                        + usage.path("cache_creation_input_tokens").asLong();
    }

    /** The total, or the sum of the iterations if that is larger. */
    private static long count(JsonNode usage, ToLongFunction<JsonNode> tokens) {
        long sum = 0;
        for (var iteration : usage.path("iterations")) {
            sum += tokens.applyAsLong(iteration);
        }
        return Math.max(sum, tokens.applyAsLong(usage));
    }

    private static long max(JsonNode usage, List<JsonPointer> fields) {
        long max = 0;
        for (var field : fields) {
            max = Math.max(max, usage.at(field).asLong());
        }
        return max;
    }

    /** The tier that has served the call, if the provider has named it. */
    Optional<String> serviceTier() {
        return Optional.ofNullable(serviceTier);
    }

    /** Whether the answer has arrived up to the point at which a provider names its tier. */
    boolean hasAnswer() {
        return wholeAnswer || finalCount;
    }

    TokenUsage usage() {
        return new TokenUsage(1, input > 0 ? input : request.textBytes() / BYTES_PER_TOKEN, cached,
                finalCount ? output : Math.max(output, estimatedOutput));
    }

    long cacheWrites() {
        return cacheWrites;
    }

    /** In dollars; null: the provider has reported none. */
    @Nullable
    BigDecimal reportedCost() {
        return reportedCost;
    }

    /** Whether {@link #usage} has tokens that the provider has not reported. */
    boolean isEstimate() {
        return input == 0 || !finalCount;
    }

    /** Whether the provider has reported any tokens. */
    boolean counted() {
        return input > 0;
    }

    /** The tokens that the call may use, as far as its request tells. */
    long estimate() {
        return request.generates() ? 1 + request.textBytes() / BYTES_PER_TOKEN + request.maxOutput() : 0;
    }
}
