package io.claudeflow.swarm.gateway.adapter.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request as it goes to the provider: with the agent's model and options, and otherwise unchanged.
 *
 * @param path below the provider's base URL, with the query
 * @param generates whether it makes the model work, and so counts towards the budgets
 * @param hidesUsage whether the gateway has asked for the usage of a stream, which the client does not expect
 * @param flex whether it asks for the flex tier, because its task does
 * @param maxOutput the tokens to reserve for its answers, which is the client's limit if it has one; 0: none
 * @param sha256 of the body, for the audit log
 * @param textBytes the length of the body, in which each file or picture counts as {@value #ATTACHMENT_BYTES}
 */
record ModelRequest(ModelApi api, HttpMethod method, String path, Buffer body, String model, boolean generates,
        boolean hidesUsage, boolean flex, long maxOutput, Output output, String sha256, long textBytes) {
    /** The field of a request and of its answer with the tier, and its value for the flex tier. */
    static final String SERVICE_TIER = "service_tier";
    static final String FLEX = "flex";
    private static final String EMBEDDINGS = "/embeddings";
    private static final String MODELS = "/models/";
    private static final Pattern MODEL_NAME = Pattern.compile("(?!.*(\\.\\.|%2[eE5]))[\\w.:@%/-]+");
    /** Text of this length has about as many tokens as a picture or a page. */
    private static final int ATTACHMENT_BYTES = 6_400;
    private static final Pattern ATTACHMENT = Pattern
            .compile("(?:url|data)\":\"(?:data:[\\w/+.-]++;base64,)?[A-Za-z0-9+/=]++\"");
    /** These fields hold the response format together with unrelated settings, such as the effort, which a request with a format must not lose. */
    private static final Set<String> OPTION_GROUPS = Set.of("output_config", "text");
    private static final List<String> OUTPUT_LIMITS = List.of("max_tokens", "max_completion_tokens",
            "max_output_tokens");
    private static final Set<String> API_PATHS = Stream.of(ModelApi.values())
            .map(ModelApi::path)
            .collect(Collectors.toUnmodifiableSet());
    /**
     * With these fields, a request may have effects at the provider, or the length of its answers depends on more than one limit. OpenRouter lets a model
     * reason for a share of the limit, so a lower limit would change the answer without cutting it off.
     */
    private static final List<String> NOT_LIMITABLE = List.of("tools", "functions", "mcp_servers", "web_search_options",
            "conversation", "thinking", "reasoning", "reasoning_effort", "n");
    /** OpenAI's reasoning models refuse {@code max_tokens}, and many other servers know only that field. */
    private static final Pattern OPENAI_HOST = Pattern.compile(".*\\.(openai|azure)\\.com");
    private static final Pattern OPENAI_REASONER = Pattern.compile("(gpt-[5-9]|o\\d).*");
    private static final int MAX_CHOICES = 128;
    private static final Pattern SUBPATH = Pattern.compile("(/[\\w-]+)*");
    /** Keeps every number as it was written, and has no limit for a text beyond that of the body. */
    private static final ObjectMapper JSON = JsonMapper
            .builder(JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxStringLength(GatewayProtocol.LONGEST_REQUEST).build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /**
     * @param most the tokens of the longest answer that it is expected to get
     * @param limitable whether the gateway may lower its limit, and send it again if the answer is cut off
     */
    record Output(long most, boolean limitable) {
        static final Output UNKNOWN = new Output(ProviderQuirks.DEFAULT_MAX_TOKENS, false);
    }

    private ModelRequest(ModelApi api, HttpMethod method, String path, byte[] body, String model, boolean generates,
            boolean hidesUsage, boolean flex, long maxOutput, Output output) {
        this(api, method, path, Buffer.buffer(body), model, generates, hidesUsage, flex, maxOutput, output,
                HexFormat.of().formatHex(Sha256.digest(body.length).digest(body)), textBytes(body));
    }

    private static long textBytes(byte[] body) {
        var text = body.length <= ATTACHMENT_BYTES ? "" : new String(body, StandardCharsets.ISO_8859_1);
        // Most long prompts have no attachment, and the pattern is much slower than these two searches.
        return !text.contains("url\":\"") && !text.contains("data\":\"")
                ? body.length
                : body.length - ATTACHMENT.matcher(text)
                        .results()
                        .mapToLong(found -> Math.max(0, found.end() - found.start() - ATTACHMENT_BYTES))
                        .sum();
    }

    /** A GET that costs nothing. */
    static ModelRequest get(ModelApi api, String path) {
        return new ModelRequest(api, HttpMethod.GET, path, new byte[0], "", false, false, false, 0, Output.UNKNOWN);
    }

    /** Whether any provider of its API can serve that path. Stored responses and the vectors of embeddings belong to one. */
    static boolean portable(String path) {
        return API_PATHS.contains(path);
    }

    boolean embeds() {
        return path.startsWith(EMBEDDINGS);
    }

    /** Throws NotFound or Invalid. */
    static ModelRequest of(HttpMethod method, String path, @Nullable String query, Buffer body,
            AgentModel.Choice choice, boolean flex) {
        if (method.equals(HttpMethod.GET) && path.startsWith(MODELS) && MODEL_NAME.matcher(path).matches()) {
            return get(choice.api(), path);
        }
        var target = query == null ? path : path + "?" + query;
        if (method.equals(HttpMethod.POST) && path.equals(EMBEDDINGS)) {
            // The agent's model is not one for embeddings, so the request keeps its own.
            return new ModelRequest(ModelApi.CHAT, method, target, body.getBytes(), object(body).path("model").asText(),
                    true, false, false, 0, Output.UNKNOWN);
        }
        var api = api(path);
        var subpath = path.substring(api.path().length());
        if (subpath.startsWith("/batches")) {
            throw uncounted("batches");
        }
        boolean generates = subpath.isEmpty() || subpath.equals("/compact");
        if (generates && !method.equals(HttpMethod.POST)) {
            throw new SwarmException(ErrorCode.METHOD_NOT_ALLOWED, path + " takes POST");
        }
        if (body.length() == 0 && !generates) {
            return new ModelRequest(api, method, target, new byte[0], Objects.toString(choice.model(), ""), false,
                    false, false, 0, Output.UNKNOWN);
        }
        var fields = object(body);
        boolean hidesUsage = subpath.isEmpty() && complete(fields, api, choice);
        if (choice.model() != null && (generates || fields.has("model"))) {
            fields.put("model", choice.model());
        }
        if (flex && generates) {
            fields.put(SERVICE_TIER, FLEX);
        }
        long maxOutput = outputLimit(fields);
        // Messages requires this field. Executor llm leaves it out, so that the options can set it.
        if (api == ModelApi.MESSAGES && subpath.isEmpty() && !fields.has("max_tokens")) {
            // Reserving the whole limit in a budget would let only a few calls run at once.
            maxOutput = fields.at("/thinking/budget_tokens").asLong() + ProviderQuirks.USUAL_MAX_TOKENS;
            fields.put("max_tokens", Math.max(ProviderQuirks.DEFAULT_MAX_TOKENS, maxOutput));
        }
        try {
            return new ModelRequest(api, method, target, JSON.writeValueAsBytes(fields), fields.path("model").asText(),
                    generates, hidesUsage, flex && generates,
                    maxOutput * Math.clamp(fields.path("n").asInt(), 1, MAX_CHOICES), output(fields, subpath));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Output output(ObjectNode fields, String subpath) {
        long most = outputLimit(fields);
        boolean limitable = subpath.isEmpty() && !fields.path("stream").asBoolean();
        for (var name : NOT_LIMITABLE) {
            limitable &= !fields.has(name);
        }
        return new Output(
                (most > 0 ? most : Output.UNKNOWN.most()) * Math.clamp(fields.path("n").asInt(), 1, MAX_CHOICES),
                limitable);
    }

    /** Returns 0 if the request has no limit. */
    private static long outputLimit(ObjectNode fields) {
        long limit = 0;
        for (var name : OUTPUT_LIMITS) {
            limit = Math.max(limit, fields.path(name).asInt());
        }
        return limit;
    }

    /** A copy with that limit on its answer, for the provider at that host. It parses the body again. */
    ModelRequest limitedTo(long tokens, String host) throws IOException {
        var fields = object(body);
        var present = OUTPUT_LIMITS.stream().filter(fields::hasNonNull).toList();
        boolean isOpenAi = OPENAI_HOST.matcher(host).matches() || OPENAI_REASONER.matcher(model).matches();
        var usual = api == ModelApi.RESPONSES ? "max_output_tokens" : isOpenAi ? "max_completion_tokens" : "max_tokens";
        (present.isEmpty() ? List.of(usual) : present).forEach(name -> fields.put(name, tokens));
        return new ModelRequest(api, method, path, Buffer.buffer(JSON.writeValueAsBytes(fields)), model, generates,
                hidesUsage, flex, maxOutput, output, sha256, textBytes);
    }

    private static ModelApi api(String path) {
        for (var api : ModelApi.values()) {
            if (path.equals(api.path())
                    || path.startsWith(api.path()) && SUBPATH.matcher(path.substring(api.path().length())).matches()) {
                return api;
            }
        }
        throw new SwarmException(ErrorCode.NOT_FOUND, "the gateway does not pass " + path
                + " through, only /chat/completions, /responses, /messages, /embeddings and /models");
    }

    private static ObjectNode object(Buffer body) {
        try {
            if (JSON.readTree(body.getBytes()) instanceof ObjectNode fields) {
                return fields;
            }
        } catch (IOException e) {
            throw new UnreadableRequestException("body", "is not JSON: " + e.getMessage());
        }
        throw new UnreadableRequestException("body", "has to be a JSON object");
    }

    /** Adds the options. Returns whether it has also asked for the usage, which a chat stream has only on request. */
    private static boolean complete(ObjectNode fields, ModelApi api, AgentModel.Choice choice) {
        if (choice.options() != null && choice.api() == api) {
            object(Buffer.buffer(choice.options())).forEachEntry((name, value) -> {
                if (!fields.has(name)) {
                    fields.set(name, value);
                } else if (OPTION_GROUPS.contains(name) && fields.get(name) instanceof ObjectNode group) {
                    value.forEachEntry(group::putIfAbsent);
                }
            });
        }
        if (fields.path("background").asBoolean()) {
            throw uncounted("background responses");
        }
        if (api != ModelApi.CHAT || !fields.path("stream").asBoolean()
                || fields.at("/stream_options/include_usage").asBoolean()) {
            return false;
        }
        var options = fields.get("stream_options") instanceof ObjectNode given
                ? given
                : fields.putObject("stream_options");
        options.put("include_usage", true);
        return true;
    }

    private static SwarmException uncounted(String what) {
        return new SwarmException(ErrorCode.INVALID,
                "the gateway cannot count the tokens of " + what + "; send ordinary requests");
    }
}
