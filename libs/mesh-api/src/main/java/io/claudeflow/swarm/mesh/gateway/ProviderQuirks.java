package io.claudeflow.swarm.mesh.gateway;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The differences between providers of the same API. The strings in this class are those that the vendors' SDKs and servers use. */
public final class ProviderQuirks {
    public static final String BEARER = "Authorization";
    /** The JSON pointers to the usage in an answer or in an event. Groq and Moonshot have their own places in a stream. */
    public static final List<String> USAGE_PLACES = List.of("/usage", "/response/usage", "/message/usage",
            "/x_groq/usage", "/choices/0/usage");
    /** The JSON pointers in a usage to the tokens that were read from the cache. */
    public static final List<String> CACHE_READ_FIELDS = List.of("/prompt_tokens_details/cached_tokens",
            "/input_tokens_details/cached_tokens", "/cache_read_input_tokens", "/prompt_cache_hit_tokens",
            "/num_cached_tokens", "/cached_tokens");
    /** The JSON pointers in a usage to the tokens that were written to the cache. */
    public static final List<String> CACHE_WRITE_FIELDS = List.of("/cache_creation_input_tokens",
            "/prompt_tokens_details/cache_write_tokens", "/input_tokens_details/cache_write_tokens");

    /**
     * The {@code max_tokens} of a request of Messages that has none. Claude thinks within that limit, and an answer that reaches it is paid for and lost.
     * A much longer answer would not arrive within the ten minutes that a request without a stream may take.
     */
    public static final int DEFAULT_MAX_TOKENS = 32_000;
    /** Few answers are longer than this, and all servers with Messages accept it as a limit. */
    public static final int USUAL_MAX_TOKENS = 8_192;

    /** How a request says what the provider should cache. */
    public enum Caching {
        /** The provider decides, and writing to its cache costs nothing. */
        AUTOMATIC,
        /** Claude caches a prompt only up to a block with {@code cache_control}. OpenRouter takes the same blocks in Chat Completions. */
        CACHE_CONTROL,
        /** From gpt-5.6 on, OpenAI charges for caching each whole prompt, unless {@code prompt_cache_options} limits it to breakpoints. */
        BREAKPOINTS;

        private static final Pattern WITH_BREAKPOINTS = Pattern
                .compile("(~?openai[/.])?gpt-(5\\.([6-9]|\\d\\d)|[6-9](\\.\\d+)?)([-:].*)?");

        public static Caching of(ModelApi api, String model) {
            if (isClaude(api, model)) {
                return CACHE_CONTROL;
            }
            return WITH_BREAKPOINTS.matcher(model).matches()
                    ? BREAKPOINTS
                    : AUTOMATIC;
        }
    }

    /** Why a model has stopped writing. */
    public enum Finish {
        COMPLETE("stop|tool_calls?|function_call|end_turn|stop_sequence|tool_use|completed?|eos|eos_token"),
        /** It has reached a limit, so the text or a call may be incomplete. */
        CUT("length|max_tokens|model_length|max_output_tokens|incomplete|model_context_window_exceeded"
                + "|reasoning_deadline_exceeded|max_messages|server_timeout|continuation|too_many_tool_calls"),
        /** The same request would be refused again. */
        REFUSED("refusal|content_filter.*|(image_)?(safety|recitation|prohibited_content)|blocklist|spii|guardrail_intervened"
                + "|language|escalation|model_armor|pup_limited_disabled|sensitive|error_toxic"),
        /** The provider has interrupted a long turn, which continues when it is sent back. */
        PAUSED("pause_turn|compaction"),
        /** The provider could not parse a call that the model has written, or has found that the output breaks its schema. */
        MALFORMED(
                "(function_call_filter: )?malformed_(function_call|tool_use|model_output|response)|unexpected_tool_call"
                        + "|schema_enforcement_failed"),
        /** Snowflake and some proxies never give a reason. */
        UNSTATED("\\s*"),
        /** Any other reason. */
        FAILED(".*");

        private final Pattern reasons;

        Finish(String reasons) {
            this.reasons = Pattern.compile(reasons, Pattern.CASE_INSENSITIVE);
        }

        public static Finish of(String reason) {
            return Stream.of(values())
                    .filter(finish -> finish.reasons.matcher(reason).matches())
                    .findFirst()
                    .orElse(FAILED);
        }
    }

    /** Why a provider has not served a request. The first constant whose pattern is found in the error applies, or else the default for the HTTP status. */
    public enum Refusal {
        /** The gateway has given the provider up. This constant is first, because the gateway quotes the provider's last error. */
        DOWN(502, "\"code\":\"" + GatewayProtocol.PROVIDER_DOWN.name() + "\"",
                "when the provider is back, run the same command again, or: swarm task retry"),
        /** The server could not parse what the model has written. This constant is early, because such an error quotes the model. */
        MALFORMED(400,
                "tool_use_failed|json_validate_failed|output_parse_failed|error parsing tool call|failed to parse (tool call|input at pos)",
                "choose an llm.model that is better at calling tools"),
        /** The prompt is too long. */
        CONTEXT(413,
                "exceed_context_size|context_length_exceeded|maximum (context|prompt|model) length|(prompt|input) is too long|context (window|limit)"
                        + "|exceeds the maximum number of tokens allowed|maximum of \\d+ PDF pages|request too large for",
                "shorten the task, or use a larger context"),
        /** Waiting does not help, although the status may be 429. Gemini has one wording for all limits, and names the daily ones. */
        QUOTA(402,
                "insufficient[_ ](quota|balance|credits)|billing_(error|hard_limit|not_active|unavailable)|credit.balance.(is too low|exhausted)"
                        + "|(spend|usage)_limit_(reached|exceeded)|reached your API usage limits"
                        + "|specified (workspace )?API usage limits|exceeded_current_quota|PerDayPerProject|free-models-per-day|key limit exceeded"
                        + "|spending (cap|limit)|credits are depleted|used all available credits|linked_billing_required",
                "the provider's quota or credit is spent; add to it or set llm.fallbacks, and then run: swarm task retry"),
        /** The model or the account lacks the {@link FlexTier}. The gateway says so too if answers come at the full price. */
        FLEX(400,
                "\"code\":\"" + GatewayProtocol.NO_FLEX_TIER.name()
                        + "\"|(invalid|unsupported|unknown|unrecognized).{0,40}service_tier"
                        + "|\"param\": ?\"service_tier\"|flex (api )?is not (supported|available)",
                "choose a model with a flex tier, or pay the full price: leave out --flex, or run swarm task retry --no-flex"),
        /** A rate limit was reached, so waiting helps. */
        RATE(429, "rate_limit|RESOURCE_EXHAUSTED", "set spec.budget.requestsPerMinute of the SwarmCluster"),
        /** A key of Anthropic that belongs to a person or a service account has to name its workspace. */
        WORKSPACE(400, "anthropic-workspace-id",
                "set it in llm.headers, as with: swarm llm use PROVIDER/MODEL --header anthropic-workspace-id=ID"),
        /** The key is valid, but not for this request. */
        PERMISSION(403, "missing scopes|permission_error",
                "check what the key in llm.secretRef is allowed to use, or store another one with: swarm llm use PROVIDER/MODEL --key-env NAME"),
        /** The key is not valid. */
        KEY(401, "invalid_api_key|authentication_error|API_KEY_INVALID|API key not valid|valid API key|incorrect API key",
                "check the key in llm.secretRef, and store the right one with: swarm llm use PROVIDER/MODEL --key-env NAME"),
        /** The cause is known only from the provider's message. */
        REQUEST(400, "invalid_prompt", "if that is about a field of the request, change it in llm.options"),
        /** The model needs OpenAI's newer API. */
        API(400, "(use|only supported in) /?v1/responses|use the Responses API", "set llm.api: responses"),
        /** The model does not take a field, or its value. */
        OPTION(400,
                "(unsupported|unknown)[_ ](parameter|value)|(temperature|top_p|top_k).{0,20} (deprecated|not support)"
                        + "|unrecognized request argument|does not support effort|(below_min|above_max)_value",
                "remove or change that field in llm.options"),
        /** The model or its server has no tools. */
        TOOLS(400, "does not support tools|support tool use|enable-auto-tool-choice|requires --jinja",
                "choose an llm.model with tools, or turn them on in its server"),
        /** The server does not have the path. */
        PATH(404, "unknown_url", "check that llm.endpoint is the base URL of a server with this API"),
        /** The model is unknown. Anthropic's whole message for this is "model: NAME". */
        MODEL(404,
                "model_(not_found|decommissioned)|DeploymentNotFound|not a valid model|(invalid|unknown)[_ ]model|provide a model"
                        + "|model.{0,120} (not found|not exist)|model identifier is invalid|no endpoints found for|(^|\")model: ",
                "check llm.model"),
        /** The provider has too much work. */
        OVERLOAD(503, "overloaded_error", "llm.fallbacks can name a second provider"),
        /** No setting helps. */
        OTHER(500, "server_error|api_error", "");

        private static final List<Refusal> DEFAULTS_BY_STATUS = List.of(CONTEXT, QUOTA, RATE, PERMISSION, KEY, REQUEST,
                PATH,
                OVERLOAD);

        private final int status;
        private final Pattern words;
        private final String advice;

        Refusal(int status, String words, String advice) {
            this.status = status;
            this.words = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
            this.advice = advice;
        }

        public static Refusal of(int status, String body) {
            return Stream.concat(Stream.of(values()).filter(row -> row.words.matcher(body).find()),
                    DEFAULTS_BY_STATUS.stream().filter(row -> row.status == status)).findFirst().orElse(OTHER);
        }

        /** Whether the cause is in the provider, the account or the settings, so that the other items of a task would be refused too. */
        public boolean affectsAllCalls() {
            return List.of(DOWN, QUOTA, FLEX, WORKSPACE, KEY, API, TOOLS, MODEL).contains(this);
        }

        /** Its usual HTTP status. */
        public int status() {
            return status;
        }

        /** The provider's message, followed by what to change. */
        public String explain(String message) {
            return advice.isEmpty() ? message : message.replaceFirst("\\.$", "") + "; " + advice;
        }
    }

    private ProviderQuirks() {}

    /** The headers that may take the key, in the order in which they are tried. Bedrock refuses a request with two of them. */
    public static List<String> keyHeaders(String host, ModelApi api) {
        return api == ModelApi.MESSAGES
                ? List.of("x-api-key", BEARER)
                : isAzure(host) ? List.of(BEARER, "api-key") : List.of(BEARER);
    }

    /**
     * Whether a refusal with the status 402 passes by itself, as a rate limit does. OpenRouter reserves credit for each request in flight, and refuses
     * further ones until those have ended.
     */
    public static boolean isPassingLackOfCredit(int status, String body, boolean hasRetryAfter) {
        return status == 402
                && (hasRetryAfter || body.contains("in_flight_budget") || body.contains("in-flight requests"));
    }

    /** Whether {@code /models} has the names that requests use. Azure's requests name a deployment, and Bedrock's an inference profile. */
    public static boolean listsModels(String host) {
        return !isAzure(host) && !host.startsWith("bedrock");
    }

    /** Whether the host is known to accept PDFs. Other servers may refuse a PDF, or ignore it without an error. */
    public static boolean takesPdf(String host, ModelApi api) {
        return api == ModelApi.MESSAGES
                ? host.equals("api.anthropic.com")
                : host.equals("api.openai.com") || host.equals("openrouter.ai")
                        || api == ModelApi.RESPONSES && isAzure(host);
    }

    /** Whether requests have to follow Anthropic's rules for caching and for the schema of an answer. */
    public static boolean isClaude(ModelApi api, String model) {
        return api == ModelApi.MESSAGES
                || api == ModelApi.CHAT && (model.startsWith("anthropic/") || model.startsWith("~anthropic/"));
    }

    /** The path to request for checking the key, for a host whose {@code /models} needs no key. */
    public static Optional<String> keyCheckPath(String host) {
        return host.equals("openrouter.ai") ? Optional.of("/key") : Optional.empty();
    }

    /**
     * Whether an entry of {@code /models} serves that name. Gemini lists it with a prefix, Ollama with a tag, Anthropic with a date, and
     * OpenRouter without its variant. llama.cpp and LiteLLM's wildcards accept any name.
     */
    public static boolean serves(String listed, String owner, String model) {
        return owner.equals("llamacpp") || listed.contains("*") || model.startsWith(listed + ":")
                || listed.matches("(models/)?" + Pattern.quote(model) + "(:latest|-\\d{8})?");
    }

    private static boolean isAzure(String host) {
        return host.matches(".*\\.azure(\\.com|\\.us|\\.cn|-api\\.net)");
    }
}
