package io.claudeflow.swarm.gateway.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

    private final ModelRequest request;
    private Buffer partial = Buffer.buffer();
    private long input;
    private long cached;
    private long cacheWrites;
    private long output;
    private long estimatedOutput;
    private boolean finalCount;
    private @Nullable BigDecimal reportedCost;

    UsageMeter(ModelRequest request) {
        this.request = request;
    }

    /** Reads LiteLLM's header, which has 0 for a stream and for a model that LiteLLM has no price for. */
    void headers(MultiMap headers) {
        var cost = Objects.toString(headers.get("x-litellm-response-cost"), "");
        if (cost.matches("\\d+(\\.\\d+)?([eE]-?\\d+)?")) {
            takeCost(Double.parseDouble(cost));
        }
    }

    /** A cost of 0 often stands for an unknown one, so the model's price applies then. */
    private void takeCost(double dollars) {
        if (dollars > 0 && dollars < MAX_COST) {
            reportedCost = BigDecimal.valueOf(dollars).setScale(12, RoundingMode.HALF_UP).stripTrailingZeros();
        }
    }

    /** Reads a whole answer. */
    void answer(Buffer body) {
        if (request.embeds()) {
            // Megabytes of vectors are not parsed on the event loop, and are no tokens.
            var usage = USAGE.matcher(body.toString());
            var _ = usage.find() && read("{" + usage.group() + "}");
            return;
        }
        estimatedOutput = body.length() / BYTES_PER_TOKEN;
        var _ = read(body.toString());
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
        boolean onlyUsage = text.contains("_tokens") && read(text.substring(DATA.length()));
        return onlyUsage && request.hidesUsage() ? Buffer.buffer() : line;
    }

    /** Returns whether the JSON is a chunk of a chat that has the usage and no choices. */
    private boolean read(String text) {
        var json = ErrorBodies.parse(text);
        var usage = ProviderQuirks.USAGE_PLACES.stream()
                .map(json::at)
                .filter(JsonNode::isObject)
                .findFirst();
        // Anthropic's first event has only the input's count.
        finalCount |= usage.isPresent() && !json.path("type").asText().equals("message_start");
        usage.ifPresent(this::take);
        return usage.isPresent() && json.path("choices").isEmpty();
    }

    /** Counts in a stream are cumulative. Anthropic's totals leave out the iterations of a compaction and of an advisor. */
    private void take(JsonNode usage) {
        var iterations = usage.path("iterations").valueStream().toList();
        for (var parts : List.of(List.of(usage), iterations)) {
            input = Math.max(input, sum(parts, UsageMeter::input));
            cached = Math.max(cached, sum(parts, part -> max(part, ProviderQuirks.CACHE_READ_FIELDS)));
            cacheWrites = Math.max(cacheWrites, sum(parts, part -> max(part, ProviderQuirks.CACHE_WRITE_FIELDS)));
            output = Math.max(output, sum(parts, part -> max(part, List.of("/completion_tokens", "/output_tokens"))));
        }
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
                : Stream.of("input_tokens", "cache_read_input_tokens", "cache_creation_input_tokens")
                        .mapToLong(field -> usage.path(field).asLong())
                        .sum();
    }

    private static long sum(List<JsonNode> parts, ToLongFunction<JsonNode> count) {
        return parts.stream().mapToLong(count).sum();
    }

    private static long max(JsonNode usage, List<String> fields) {
        return fields.stream().mapToLong(field -> usage.at(field).asLong()).max().orElse(0);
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
