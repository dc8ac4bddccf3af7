package io.claudeflow.swarm.mesh.gateway;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The HTTP API between agents and the model gateway. Scripts use the same paths at their agent. */
public final class GatewayProtocol {
    /** The gateway shares the image of the neural service. Its container names this class as its argument. */
    public static final String MAIN_CLASS = "io.claudeflow.swarm.gateway.Main";
    public static final String PREFIX = "/llm";
    /** The base of the providers' APIs. */
    public static final String MODELS = PREFIX + "/v1";
    /** {@code GET <server>} lists the tools of an MCP server, and {@code POST <server>/<tool>} calls one. */
    public static final String TOOLS = PREFIX + "/tools/";
    /** {@code GET ?name=<name>} returns the {@link AgentModel} of one of the SwarmCluster's {@code languageModels}, or status 404. */
    public static final String NAMED_MODEL = PREFIX + "/named-model";
    /** {@code GET ?name=<name>} asks that model's provider for its list of models, which is free, and returns a {@link ModelProblem}. */
    public static final String NAMED_MODEL_CHECK = NAMED_MODEL + "/check";
    /** The request header with {@link Run#header}. */
    public static final String RUN = "Swarm-Run";
    /** The request header with an estimate of the tokens in an attached PDF, which the gateway cannot tell from its bytes. They are reserved in the budgets. */
    public static final String ATTACHMENT_TOKENS = "Swarm-Attachment-Tokens";
    /** The response header with the spent share of the tightest budget, from 0. */
    public static final String SPENT = "Swarm-Budget-Spent";
    /** The header of an interim response with the status 103, which says why the call waits. It is empty when the wait is over. */
    public static final String WAIT_REASON = "Swarm-Wait-Reason";
    /** With the value {@code false}, the SDKs of OpenAI and Anthropic do not repeat a request. */
    public static final String SHOULD_RETRY = "x-should-retry";
    /** How long a connection may be silent. A call may wait for the rate limit, and then for the model. */
    public static final Duration IDLE_TIMEOUT = Duration.ofHours(1);
    /** The longest request. It is Anthropic's limit. */
    public static final int LONGEST_REQUEST = 32 << 20;
    /** The headers of a client that reach the provider. */
    public static final List<String> REQUEST_HEADERS = List.of("Accept", "anthropic-version", "anthropic-beta",
            "OpenAI-Beta");
    /** The headers of a provider that reach the client. */
    public static final List<String> RESPONSE_HEADERS = List.of("Content-Type", "request-id", "x-request-id");

    public static final ErrorCode BUDGET_SPENT = new ErrorCode("BudgetSpent", ErrorCode.Blame.USER);
    public static final ErrorCode APPROVAL_REQUIRED = new ErrorCode("ApprovalRequired", ErrorCode.Blame.USER);
    /** A provider or an MCP server cannot be used, and the gateway has given up. */
    public static final ErrorCode UPSTREAM_FAILED = new ErrorCode("UpstreamFailed", ErrorCode.Blame.RESOURCE);
    /** A provider cannot be reached or fails all calls, so that other prompts would fail too. */
    public static final ErrorCode PROVIDER_DOWN = new ErrorCode("ProviderDown", ErrorCode.Blame.RESOURCE);
    /** A task asks for the {@link FlexTier}, and its model lacks it or is served at the full price. */
    public static final ErrorCode NO_FLEX_TIER = new ErrorCode("NoFlexTier", ErrorCode.Blame.USER);

    private static final ProblemMapper PROBLEMS = new ProblemMapper("the model gateway",
            Map.of(BUDGET_SPENT, new ProblemMapper.Kind(402), APPROVAL_REQUIRED, new ProblemMapper.Kind(403),
                    UPSTREAM_FAILED, new ProblemMapper.Kind(502), PROVIDER_DOWN, new ProblemMapper.Kind(502),
                    NO_FLEX_TIER, new ProblemMapper.Kind(400)));

    private GatewayProtocol() {}

    /**
     * The step that calls, and its agent's model.
     *
     * @param began the model with which its conversation began, if that has another provider or API
     * @param flex whether its task asks for the {@link FlexTier}
     */
    public record Run(StepKey step, AgentModel.Choice choice, AgentModel.@Nullable Choice began, boolean flex) {
        public String header() {
            return Base64.getUrlEncoder().encodeToString(Json.write(this).getBytes(StandardCharsets.UTF_8));
        }

        /** Throws Invalid. */
        public static Run of(@Nullable String header) {
            try {
                var run = Json.read(new String(Base64.getUrlDecoder().decode(Objects.requireNonNullElse(header, "")),
                        StandardCharsets.UTF_8), Run.class);
                // The leader gets the calls of all agents in one message, which a missing field must not spoil.
                Objects.requireNonNull(run.step().taskUid());
                Objects.requireNonNull(run.step().path());
                return run;
            } catch (IllegalArgumentException e) {
                throw new SwarmException(ErrorCode.INVALID,
                        "call the gateway from a task, at $SWARM_AGENT_URL" + PREFIX, e);
            }
        }
    }

    /** A tool of an MCP server, with the JSON Schema of its arguments. */
    public record Tool(String name, String description, Map<String, Object> schema, boolean repeatable,
            boolean approve) {}

    public record Tools(List<Tool> tools) {}

    /** @param problem what is wrong with the endpoint, the key or the name of a model; empty: nothing was found */
    public record ModelProblem(String problem) {}

    /**
     * @param error whether the tool reports a failure
     * @param lacksMedia whether the tool has also returned content that is not text
     */
    public record ToolResult(String text, boolean error, boolean lacksMedia) {}

    /** An error in a shape that the SDKs of both OpenAI and Anthropic show. Only status 503 is worth repeating. */
    public static HttpReply error(Throwable cause) {
        var problem = PROBLEMS.of(cause);
        return HttpReply
                .json(problem.status(), Map.of("type", "error", "error",
                        Map.of("type", problem.code(), "code", problem.code(), "message", problem.detail())))
                .with(SHOULD_RETRY, String.valueOf(problem.status() == 503));
    }
}
