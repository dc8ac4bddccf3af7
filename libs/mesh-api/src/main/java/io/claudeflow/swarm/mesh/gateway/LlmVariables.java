package io.claudeflow.swarm.mesh.gateway;

/** The environment variables for language models. */
public final class LlmVariables {
    /** In an agent's pod: its {@link AgentModel} as JSON; absent if the swarm has no language model. */
    public static final String AGENT = "AGENT_LLM";
    /** In an agent's pod: the base URL of the model gateway; absent if the swarm has no language model. */
    public static final String GATEWAY_URL = "SWARM_MODEL_GATEWAY_URL";
    /** In the model gateway: the {@link GatewayConfig} as JSON. */
    public static final String GATEWAY = "NEURAL_GATEWAY";
    /** In the model gateway: how long a provider may be silent during a call. */
    public static final String TIMEOUT = "MODEL_GATEWAY_TIMEOUT";
    /** In the init container of the local model: the GGUF file to fetch. */
    public static final String SOURCE = "LLM_SOURCE";
    /** The absolute mount path at which that container stores it. */
    public static final String FILE = "LLM_FILE";

    private LlmVariables() {}
}
