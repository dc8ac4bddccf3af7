package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices a server that drops the beginning of a long prompt without an error, as Ollama does, by the tokens that it has counted. Ollama keeps as
 * many tokens as its context has, or in newer releases half as many. Such an answer is turned into the refusal that other servers give, so that the
 * prompt is read in parts or shortened. Any other count that is far too low causes a warning. Blocks.
 */
public record SilentCuts(Model model, Consumer<String> warnings) implements Model {
    /** No context is smaller than twice this, so a lower count is a server's placeholder. */
    private static final int MIN_COUNT = 1_000;
    /** The sizes of contexts are multiples of this. */
    private static final int CONTEXT_STEP = 1_024;
    /** Ollama's count differs from the size by the few tokens that it keeps of the beginning. */
    private static final int KEPT_TOKENS = 5;
    private static final double FAR_BELOW = 0.8;
    /** Some proxies do not count, but assume this many characters in a token. */
    private static final int CHARS_PER_ASSUMED_TOKEN = 4;
    private static final Set<String> TEXT_FIELDS = Set.of("system", "instructions", "messages", "input", "content",
            "text", "output");
    private static final String FIX = "give the size of its context with --context";

    @Override
    public Answer call(ModelApi api, JsonNode request) {
        var answer = model.call(api, request);
        long counted = answer.status() == 200 ? counted(answer) : 0;
        if (counted < MIN_COUNT) {
            return answer;
        }
        var text = texts(request).collect(Collectors.joining("\n"));
        long fewest = TokenEstimate.fewestTokens(text);
        if (counted < fewest && (counted + 1) % CONTEXT_STEP <= KEPT_TOKENS) {
            warnings.accept("the server has cut a prompt to " + counted
                    + " tokens without an error, so that answer was not used; to save such calls, " + FIX);
            var refusal = JsonNodeFactory.instance.objectNode();
            refusal.putObject("error")
                    .put("code", "context_length_exceeded")
                    .put("message", "the prompt is too long: the server has read " + counted + " of about "
                            + Math.max(fewest, TokenEstimate.tokens(text)) + " tokens");
            return new Answer(400, refusal.toString(), answer.spent());
        }
        if (counted < FAR_BELOW * Math.min(fewest, text.length() / CHARS_PER_ASSUMED_TOKEN)) {
            warnings.accept(
                    Gaps.certain("the server has counted far fewer tokens than the prompt has, so it may have dropped"
                            + " the beginning; check the answer, and " + FIX));
        }
        return answer;
    }

    /** Only Messages counts the cached tokens apart from the others. */
    private static long counted(Answer answer) {
        var usage = JsonValues.parse(answer.body()).orElse(MissingNode.getInstance()).path("usage");
        return usage.has("prompt_tokens")
                ? usage.path("prompt_tokens").asLong()
                : Stream.of("input_tokens", "cache_read_input_tokens", "cache_creation_input_tokens")
                        .mapToLong(name -> usage.path(name).asLong())
                        .sum();
    }

    /** Without the model's own turns, because chat templates drop the reasoning in them. */
    private static Stream<String> texts(JsonNode node) {
        if (node.isTextual()) {
            return Stream.of(node.textValue());
        } else if (node.isArray()) {
            return node.valueStream().flatMap(SilentCuts::texts);
        } else if (node.path("role").asText().equals("assistant") || node.path("type").asText().equals("reasoning")) {
            return Stream.empty();
        }
        return node.propertyStream()
                .filter(field -> TEXT_FIELDS.contains(field.getKey()))
                .flatMap(field -> texts(field.getValue()));
    }
}
