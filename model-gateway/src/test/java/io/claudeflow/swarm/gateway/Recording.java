package io.claudeflow.swarm.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * One answer in a cassette of VCR.py, and what follows from it according to the vendors' references. It uses none of the product's code
 * that reads answers.
 */
record Recording(String name, ModelApi api, int status, String contentType, String body) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param id empty: the provider has given none */
    record Call(String id, String tool, JsonNode arguments) {}

    /** The answers of the three APIs in one file. */
    static List<Recording> in(Path folder, Path file) throws IOException {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        var interactions = new ObjectMapper(YAMLFactory.builder().loaderOptions(options).build())
                .readTree(file.toFile())
                .path("interactions");
        var found = new ArrayList<Recording>();
        for (int at = 0; at < interactions.size(); at++) {
            var request = interactions.get(at).path("request");
            var response = interactions.get(at).path("response");
            for (var api : ModelApi.values()) {
                if (request.path("method").asText().equals("POST")
                        && request.path("uri").asText().split("\\?", 2)[0].endsWith(api.path())) {
                    found.add(new Recording(folder.relativize(file) + "#" + at, api,
                            response.at("/status/code").asInt(),
                            response.at("/headers/content-type/0").asText("application/json"),
                            response.has("parsed_body")
                                    ? response.get("parsed_body").toString()
                                    : response.at("/body/string").asText()));
                }
            }
        }
        return found;
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** A call without arguments has an empty object. */
    static JsonNode arguments(String text) {
        return parse(text.isBlank() ? "{}" : text);
    }

    boolean streams() {
        return contentType.startsWith("text/event-stream");
    }

    /** The part that the next request has to repeat. */
    JsonNode turn() {
        return parse(body).at(switch (api) {
            case CHAT -> "/choices/0/message";
            case RESPONSES -> "/output";
            case MESSAGES -> "/content";
        });
    }

    /** False for an error, a web page, and a response that is only queued. */
    boolean hasAnswer() {
        return status == 200 && !turn().isEmpty();
    }

    boolean isCutOff() {
        var json = parse(body);
        return json.at("/choices/0/finish_reason").asText().equals("length")
                || json.path("stop_reason").asText().equals("max_tokens")
                || json.path("status").asText().equals("incomplete");
    }

    /** What the model says, without its reasoning. */
    String text() {
        var text = new StringBuilder();
        for (var message : api == ModelApi.RESPONSES ? turn() : List.of(turn())) {
            var content = api == ModelApi.MESSAGES ? message : message.path("content");
            if (content.isTextual()) {
                text.append(content.asText());
            }
            for (var block : content) {
                if (List.of("text", "output_text").contains(block.path("type").asText())) {
                    text.append(block.path("text").asText());
                }
            }
        }
        var all = text.toString().strip();
        int end = all.indexOf("</think>");
        return !all.startsWith("<think>") ? all : end < 0 ? "" : all.substring(end + "</think>".length()).strip();
    }

    List<Call> calls() {
        var calls = new ArrayList<Call>();
        for (var item : api == ModelApi.CHAT ? turn().path("tool_calls") : turn()) {
            var type = item.path("type").asText();
            if (api == ModelApi.CHAT) {
                calls.add(new Call(item.path("id").asText(""), item.at("/function/name").asText(),
                        arguments(item.at("/function/arguments").asText(""))));
            } else if (type.equals("function_call")) {
                calls.add(new Call(item.path("call_id").asText(""), item.path("name").asText(),
                        arguments(item.path("arguments").asText(""))));
            } else if (type.equals("tool_use")) {
                calls.add(new Call(item.path("id").asText(""), item.path("name").asText(), item.path("input")));
            }
        }
        return calls;
    }

    /** Empty: the provider has reported none. In a stream, each field has its last value. */
    Optional<TokenUsage> usage() {
        var usage = JSON.createObjectNode();
        var events = streams()
                ? body.lines().filter(line -> line.startsWith("data:")).map(line -> line.substring(5)).toList()
                : List.of(body);
        for (var event : events) {
            var json = parse(event);
            for (var holder : List.of(json.path("x_groq"), json.path("message"), json.path("response"), json)) {
                if (holder.path("usage") instanceof ObjectNode reported) {
                    usage.setAll(reported.deepCopy().removeNulls());
                }
            }
        }
        return usage.isEmpty()
                ? Optional.empty()
                : Optional.of(api == ModelApi.MESSAGES ? anthropic(usage) : openAi(usage));
    }

    private static TokenUsage anthropic(JsonNode usage) {
        long input = 0;
        long cached = 0;
        long output = 0;
        for (var part : usage.path("iterations").isEmpty() ? List.of(usage) : usage.path("iterations")) {
            cached += part.path("cache_read_input_tokens").asLong();
            input += part.path("input_tokens").asLong() + part.path("cache_creation_input_tokens").asLong();
            output += part.path("output_tokens").asLong();
        }
        return new TokenUsage(1, input + cached, cached, output);
    }

    /** Any field whose name speaks of cached tokens counts, so that a provider's new spelling is noticed. */
    private static TokenUsage openAi(JsonNode usage) {
        long input = usage.path(usage.has("prompt_tokens") ? "prompt_tokens" : "input_tokens").asLong();
        return new TokenUsage(1, input, cached(usage), usage.path("total_tokens").asLong() - input);
    }

    private static long cached(JsonNode usage) {
        return usage.propertyStream()
                .mapToLong(field -> field.getKey().matches(".*cache(d|_hit|_read).*tokens")
                        ? field.getValue().asLong()
                        : cached(field.getValue()))
                .max()
                .orElse(0);
    }
}
