package io.claudeflow.swarm.mesh.gateway;

/** The APIs of language models that the gateway passes through. */
public enum ModelApi {
    /** OpenAI's Chat Completions. */
    CHAT("/chat/completions"),
    /** OpenAI's Responses. */
    RESPONSES("/responses"),
    /** Anthropic's Messages. */
    MESSAGES("/messages");

    private final String path;

    ModelApi(String path) {
        this.path = path;
    }

    /** The path below a provider's base URL. */
    public String path() {
        return path;
    }
}
