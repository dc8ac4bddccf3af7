package io.claudeflow.swarm.jobs.repository;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TokenSecrets;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The token for one git server, from a variable of the user. It is no record, so that no message can print its value. */
public final class GitToken {
    private static final int HASH_DIGITS = 8;
    private static final int MAX_HOST_CHARS = 40;

    private final String origin;
    private final String variable;
    private final String value;

    private GitToken(String origin, String variable, String value) {
        Usage.require(value.matches("[!-~]+"), variable + " must hold a token, which is one word");
        this.origin = origin;
        this.variable = variable;
        this.value = value;
    }

    /** The token in the variable of {@code --token-env}. Throws Invalid if that is not set. */
    public static GitToken named(String origin, String variable, Map<String, String> variables) {
        // The message does not repeat the name, because the user may have given the token itself.
        return read(origin, variable, variables).orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                "the variable that --token-env names is not set; export it, and give its name without a $"));
    }

    /** The token in one of the {@link #usualVariables}. */
    public static Optional<GitToken> usual(String origin, Map<String, String> variables) {
        return usualVariables(origin, variables).stream()
                .flatMap(variable -> read(origin, variable, variables).stream())
                .findFirst();
    }

    private static Optional<GitToken> read(String origin, String variable, Map<String, String> variables) {
        return Optional.of(variables.getOrDefault(variable, "").strip())
                .filter(value -> !value.isEmpty())
                .map(value -> new GitToken(origin, variable, value));
    }

    /** The variables in which gh and glab look for the token of exactly that server. GITLAB_HOST takes GITLAB_TOKEN away from gitlab.com. */
    public static List<String> usualVariables(String origin, Map<String, String> variables) {
        if (origin.equals("https://github.com")) {
            return List.of("GH_TOKEN", "GITHUB_TOKEN");
        }
        if (origin.equals(server(variables, "GITLAB_HOST").orElse("https://gitlab.com"))) {
            return List.of("GITLAB_TOKEN");
        }
        return server(variables, "GH_HOST").filter(origin::equals).isPresent()
                ? List.of("GH_ENTERPRISE_TOKEN")
                : List.of();
    }

    /** A host without a scheme means https, so a token is sent unencrypted only if the variable says so. */
    private static Optional<String> server(Map<String, String> variables, String name) {
        return Optional.of(variables.getOrDefault(name, "").strip())
                .filter(host -> !host.isEmpty())
                .map(host -> host.contains("://") ? host : "https://" + host)
                .map(RepositoryUrl::originOf);
    }

    public String variable() {
        return variable;
    }

    /** Tokens share a Secret only on the same server, so that renewing one never sends it to the server of another task. */
    String secretPrefix(String cluster) {
        var host = origin.replaceFirst(".*://", "").replaceAll("[^a-z0-9]+", "-");
        return cluster + "-git-" + host.substring(0, Math.min(MAX_HOST_CHARS, host.length())) + "-"
                + Sha256.hex(origin).substring(0, HASH_DIGITS) + "-";
    }

    /** Returns a Secret with this token, which is created if no task has one. No token is replaced, because other tasks may use it. */
    public StoredToken store(KubeApi api, KubeObject cluster) {
        var secrets = new TokenSecrets(api, cluster.namespace());
        var prefix = secretPrefix(cluster.name());
        var data = JsonNodeFactory.instance.objectNode()
                .put("token", Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
        // Everybody who may see tasks sees the name, so it says nothing about the token.
        var newName = prefix + UUID.randomUUID().toString().substring(0, HASH_DIGITS);
        return new StoredToken(secrets,
                api.list(secrets.path() + KubeApi.query(Map.of("labelSelector", TokenSecrets.LABEL + "=true")))
                        .stream()
                        .filter(stored -> stored.name().startsWith(prefix) && TokenSecrets.isOwned(stored)
                                && stored.json().path("data").equals(data))
                        .findFirst()
                        .orElseGet(() -> secrets.create(newName, data)));
    }
}
