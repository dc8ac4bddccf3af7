package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** Port: the model gateway, for the agent's own conversations. Used on the agent's context. */
public interface Gateway {
    /**
     * Sends a request below {@link GatewayProtocol#PREFIX}, and waits while the gateway is away.
     *
     * @param body null: it is a GET
     * @param repeatable whether it may be sent again if the gateway ends before it has answered
     * @param attachmentTokens see {@link GatewayProtocol#ATTACHMENT_TOKENS}
     * @param abandoned completes when nobody waits for the answer any more
     */
    Future<Model.Answer> exchange(GatewayRun run, String path, @Nullable String body, boolean repeatable,
            long attachmentTokens, Future<Void> abandoned);
}
