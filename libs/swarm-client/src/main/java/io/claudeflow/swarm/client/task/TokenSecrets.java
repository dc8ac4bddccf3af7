package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeRefusal;
import io.claudeflow.swarm.kit.error.SwarmException;

/**
 * The Secrets in which the command stores git tokens. Each task that uses such a Secret is one of its owners, so Kubernetes deletes the Secret with
 * its last task. A Secret without owners is new, or is from a release that has not recorded them.
 */
public record TokenSecrets(KubeApi api, String namespace) {
    public static final String LABEL = "swarm.claudeflow.io/git-token";
    private static final int FORBIDDEN = 403;

    /** The path of all Secrets in the namespace. */
    public String path() {
        return "api/v1/namespaces/" + namespace + "/secrets";
    }

    /** @param data the field of a Secret with that name */
    public KubeObject create(String name, JsonNode data) {
        var secret = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name).putObject("labels").put(LABEL, "true");
        return new KubeObject(api.send("POST", path(), null, secret.set("data", data)));
    }

    /** Whether the Secret goes with its last task. */
    public static boolean isOwned(KubeObject secret) {
        return secret.map("metadata.labels").containsKey(LABEL)
                && !secret.json().at("/metadata/ownerReferences").isEmpty();
    }

    /** Makes the Secret stay for as long as the task does. */
    public void addOwner(KubeObject secret, KubeObject task) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", task.text("apiVersion"))
                .put("kind", task.kind())
                .put("name", task.name())
                .put("uid", task.uid());
        var _ = api.send("PATCH", path() + "/" + secret.name(), "application/strategic-merge-patch+json", patch);
    }

    /** Adds a new task, such as a copy, to the owners of the tokens that it shares with earlier tasks. */
    void share(KubeObject task) {
        task.json()
                .path("spec")
                .findValues("secretRef")
                .stream()
                .map(reference -> reference.path("name"))
                .filter(JsonNode::isTextual)
                .forEach(name -> share(name.asText(), task));
    }

    /** A person may copy a task without any right to Secrets. The copy then has the token only as long as the original stays. */
    private void share(String name, KubeObject task) {
        try {
            api.find(path() + "/" + name).filter(TokenSecrets::isOwned).ifPresent(secret -> addOwner(secret, task));
        } catch (SwarmException e) {
            if (KubeRefusal.behind(e).filter(refusal -> refusal.status() == FORBIDDEN).isEmpty()) {
                throw e;
            }
        }
    }
}
