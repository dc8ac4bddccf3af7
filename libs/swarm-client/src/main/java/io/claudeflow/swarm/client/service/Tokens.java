package io.claudeflow.swarm.client.service;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Requests tokens for the services of one SwarmCluster from the API server. */
public record Tokens(KubeApi api, KubeObject cluster) {
    /** @param agent name of the agent that the token is for; null: for a person */
    public String mint(@Nullable String agent, Duration good) {
        var request = JsonNodeFactory.instance.objectNode();
        request.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
        var spec = request.putObject("spec");
        spec.put("expirationSeconds", good.toSeconds());
        spec.putArray("audiences").add(cluster.uid());
        var account = cluster.name() + (agent == null ? "-user" : "-agent");
        if (agent != null) {
            bind(agent, spec);
        }
        try {
            return new KubeObject(api.send("POST",
                    "api/v1/namespaces/" + cluster.namespace() + "/serviceaccounts/" + account + "/token", null,
                    request))
                    .text("status.token");
        } catch (SwarmException e) {
            throw e.code().equals(ErrorCode.FORBIDDEN)
                    ? new SwarmException(e.code(),
                            "the swarm's own APIs need the role edit in the namespace " + cluster.namespace() + " ("
                                    + e.getMessage() + ")",
                            e)
                    : e;
        }
    }

    private void bind(String pod, ObjectNode spec) {
        var object = new KubeObject(api.get("api/v1/namespaces/" + cluster.namespace() + "/pods/" + pod));
        spec.putObject("boundObjectRef")
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod)
                .put("uid", object.uid());
    }
}
