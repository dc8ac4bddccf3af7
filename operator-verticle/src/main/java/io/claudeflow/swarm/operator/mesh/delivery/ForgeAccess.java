package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.InputSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens a repository with the token of a task. The Secret is read each time, so that a token may be renewed while the work runs. Blocks. */
public record ForgeAccess(Forge.Factory forges, KubernetesClient client) {
    /** The Secret with the token that may write; null: the task names none. */
    static InputSpec.@Nullable Reference secret(SwarmTaskSpec spec) {
        var own = spec.pullRequest() == null ? null : spec.pullRequest().secretRef();
        return own == null ? agentsSecret(spec) : own;
    }

    /** The Secret with which agents fetch; null: there is none. */
    static InputSpec.@Nullable Reference agentsSecret(SwarmTaskSpec spec) {
        var git = spec.inputs().isEmpty() ? null : spec.inputs().getFirst().git();
        return spec.repositories() != null ? spec.repositories().secretRef() : git == null ? null : git.secretRef();
    }

    /** Throws a ForgeException if the Secret has no token. */
    public Forge open(SwarmTask task, String url) {
        var name = Objects.requireNonNull(secret(task.getSpec())).name();
        var namespace = task.getMetadata().getNamespace();
        var keys = Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get())
                .map(Secret::getData)
                .orElse(Map.of());
        var token = decoded(keys.getOrDefault("password", keys.getOrDefault("token", "")));
        if (!token.matches("[!-~]+")) {
            throw ForgeException.refused("there is no Secret " + name + " in the namespace " + namespace
                    + " with one token in the key token or password; create it");
        }
        return forges.open(url, new Forge.Credentials(decoded(keys.getOrDefault("username", "")), token));
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8).strip();
    }
}
