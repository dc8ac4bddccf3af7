package io.claudeflow.swarm.mesh.gateway;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of what differs between providers of the same API. The words are those of the vendors' SDKs and servers. */
public final class ProviderQuirks {
    public static final String BEARER = "Authorization";

    /** Why a model has stopped writing. */
    public enum Finish {
        COMPLETE("stop|tool_calls?|function_call|end_turn|stop_sequence|tool_use|completed?|eos|eos_token"),
        /** It has reached a limit, so the text or a call may be incomplete. */
        CUT("length|max_tokens|model_length|max_output_tokens|incomplete|pause_turn|model_context_window_exceeded"),
        /** The same request would be refused again. */
        REFUSED("refusal|content_filter.*|safety|recitation|prohibited_content|blocklist|spii|guardrail_intervened"),
        /** Any other reason, or none. */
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

    /** Why a provider has not served a request. The first row whose words are in the error applies, or else the first with its status. */
    public enum Refusal {
        CONTEXT(413,
                "exceed_context_size|context_length_exceeded|maximum (context|prompt|model) length|(prompt|input) is too long|context (window|limit)"
                        + "|exceeds the maximum number of tokens allowed",
                "shorten the task, or use a larger context"),
        // OpenAI answers 429, Anthropic 400 and OpenRouter 402. Gemini has one wording for all limits, and names the daily ones.
        QUOTA(402,
                "insufficient_quota|billing_error|billing_hard_limit|credit balance is too low|specified (workspace )?API usage limits|PerDayPerProject",
                "the provider's quota or credit is spent; add to it or set llm.fallbacks, and then run: swarm task retry"), RATE(
                        429, "rate_limit|RESOURCE_EXHAUSTED",
                        "set spec.budget.requestsPerMinute of the SwarmCluster"), PERMISSION(403,
                                "missing scopes|permission_error",
                                "check what the key in llm.secretRef is allowed to use"), KEY(401,
                                        "invalid_api_key|authentication_error|API_KEY_INVALID|API key not valid|valid API key|incorrect API key",
                                        "check the key in llm.secretRef"), REQUEST(400, "invalid_prompt",
                                                "check llm.api and llm.options"), API(400,
                                                        "(use|only supported in) /?v1/responses|use the Responses API",
                                                        "set llm.api: responses"), OPTION(400,
                                                                "unsupported_(parameter|value)|unsupported (parameter|value)|(temperature|top_p|top_k).{0,20} (deprecated|not support)",
                                                                "remove or rename that field in llm.options"), TOOLS(
                                                                        400,
                                                                        "does not support tools|support tool use|enable-auto-tool-choice|requires --jinja",
                                                                        "choose an llm.model with tools, or turn them on in its server"), PATH(
                                                                                404, "unknown_url",
                                                                                "check llm.endpoint, llm.api and llm.model"), MODEL(
                                                                                        404,
                                                                                        "model_not_found|DeploymentNotFound|not a valid model|invalid_model|provide a model|model.{0,120} (not found|does not exist)",
                                                                                        "check llm.model"), OVERLOAD(
                                                                                                503, "overloaded_error",
                                                                                                "llm.fallbacks can name a second provider"), OTHER(
                                                                                                        500,
                                                                                                        "server_error|api_error",
                                                                                                        "");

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
                    Stream.of(values()).filter(row -> row.status == status)).findFirst().orElse(OTHER);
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

    /** Whether {@code /models} has the names that requests use. Azure's requests name a deployment, and Bedrock's an inference profile. */
    public static boolean listsModels(String host) {
        return !isAzure(host) && !host.startsWith("bedrock");
    }

    /** Other servers may refuse a PDF, or leave it out without an error. */
    public static boolean takesPdf(String host, ModelApi api) {
        return api == ModelApi.MESSAGES
                ? host.equals("api.anthropic.com")
                : host.equals("api.openai.com") || host.equals("openrouter.ai")
                        || api == ModelApi.RESPONSES && isAzure(host);
    }

    /** A path that checks the key, if {@code /models} needs none. */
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
