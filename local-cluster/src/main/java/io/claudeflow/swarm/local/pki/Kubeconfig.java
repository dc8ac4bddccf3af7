package io.claudeflow.swarm.local.pki;

import io.claudeflow.swarm.kit.kube.SocketExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A self-contained kubeconfig with one cluster, one user and one context.
 *
 * @param name      of cluster, user and context
 * @param server    the API's URL
 * @param caPem     the CA certificate for the server's certificate
 * @param token     the user's bearer token; secret
 * @param namespace the context's namespace
 * @param socket    a Unix socket file for local clients, without TLS; null: there is none
 */
public record Kubeconfig(String name, String server, String caPem, String token, String namespace,
        @Nullable Path socket) {

    public Kubeconfig(String name, String server, String caPem, String token, String namespace) {
        this(name, server, caPem, token, namespace, null);
    }

    /** The file's content in YAML. */
    public String yaml() {
        var ca = Base64.getEncoder().encodeToString(caPem.getBytes(StandardCharsets.US_ASCII));
        return """
                apiVersion: v1
                kind: Config
                clusters:
                - name: "%1$s"
                  cluster:
                    server: "%2$s"
                    certificate-authority-data: %3$s%6$s
                users:
                - name: "%1$s"
                  user:
                    token: "%4$s"
                contexts:
                - name: "%1$s"
                  context:
                    cluster: "%1$s"
                    user: "%1$s"
                    namespace: "%5$s"
                current-context: "%1$s"
                """.formatted(name, server, ca, token, namespace, extension());
    }

    private String extension() {
        return socket == null
                ? ""
                : "\n    extensions:\n    - name: " + SocketExtension.NAME + "\n      extension: {path: \""
                        + socket.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"}";
    }

    /** Writes the file, readable only by its owner; creates its folder if necessary. */
    public void write(Path file) throws IOException {
        var folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        SecretFile.write(file, yaml());
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Kubeconfig[" + name + ", " + server + "]";
    }
}
