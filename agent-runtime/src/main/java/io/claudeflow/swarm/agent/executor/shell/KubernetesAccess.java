package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.sandbox.StepFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The pod's token for the Kubernetes API.
 *
 * @param account the folder with the files {@code token}, {@code ca.crt} and {@code namespace}
 */
public record KubernetesAccess(Path account, String host, int port) {
    static final String HOST = "KUBERNETES_SERVICE_HOST";
    private static final String PORT = "KUBERNETES_SERVICE_PORT";

    /** Null: the SwarmCluster gives this pod no token. */
    public static @Nullable KubernetesAccess from(Settings settings, Environment environment) {
        var account = settings.text(AgentVariables.KUBERNETES_ACCOUNT, "");
        return account.isEmpty()
                ? null
                : new KubernetesAccess(environment.path(account), settings.text(HOST), settings.port(PORT, 443));
    }

    /** Prepares a step for kubectl and client libraries. The kubeconfig is the step's own, so it may add other clusters to it. Blocks. */
    void giveTo(StepFolder folder, Map<String, String> variables) throws IOException {
        variables.putIfAbsent(HOST, host);
        variables.putIfAbsent(PORT, String.valueOf(port));
        var file = Files.createFile(Files.createDirectories(folder.home().resolve(".kube")).resolve("config"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, """
                apiVersion: v1
                kind: Config
                current-context: swarm
                clusters: [{name: swarm, cluster: {server: "https://%s", certificate-authority: %s}}]
                users: [{name: swarm, user: {tokenFile: %s}}]
                contexts: [{name: swarm, context: {cluster: swarm, user: swarm, namespace: "%s"}}]
                """.formatted(ServerAddress.at(host, port), quoted("ca.crt"), quoted("token"),
                Files.readString(account.resolve("namespace")).strip()));
    }

    private String quoted(String file) {
        return JsonText.quoted(account.resolve(file).toString());
    }
}
