package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the credential plugin of a kubeconfig's user, by the rules of client-go's {@code plugin/pkg/client/auth/exec}. */
final class ExecPlugin {
    private static final String V1 = "client.authentication.k8s.io/v1";
    private static final String V1BETA1 = V1 + "beta1";
    /** A person may have to log in with a browser. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final Kubeconfig kubeconfig;
    private final Map<String, String> variables;
    private final JsonNode exec;
    private final String command;
    private final String version;

    ExecPlugin(Kubeconfig kubeconfig, Map<String, String> variables) {
        this.kubeconfig = kubeconfig;
        this.variables = variables;
        exec = kubeconfig.account().path("exec");
        command = Kubeconfig.text(exec, "command");
        version = Kubeconfig.text(exec, "apiVersion");
        if (command.isEmpty()) {
            throw kubeconfig.invalid("exec.command is missing");
        }
        if (!version.equals(V1) && !version.equals(V1BETA1)) {
            throw kubeconfig.invalid("exec.apiVersion is '" + version + "', but has to be " + V1 + " or " + V1BETA1);
        }
    }

    /** Blocks until the plugin has ended. What it writes to standard error goes straight to the person. */
    Credential run() {
        try {
            var process = start(interactive());
            try {
                return credential(output(process));
            } finally {
                process.destroy();
            }
        } catch (IOException | ExecutionException e) {
            throw failure("cannot be run: " + e.getMessage());
        } catch (TimeoutException e) {
            throw failure("has not ended within " + TIMEOUT.toMinutes() + " minutes");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SwarmException(ErrorCode.INDETERMINATE, "interrupted while waiting for " + command, e);
        }
    }

    private boolean interactive() throws IOException, InterruptedException {
        var mode = Kubeconfig.text(exec, "interactiveMode");
        return switch (mode.isEmpty() && version.equals(V1BETA1) ? "IfAvailable" : mode) {
            case "Never" -> false;
            case "IfAvailable" -> inputIsTerminal();
            case "Always" -> {
                if (!inputIsTerminal()) {
                    throw failure("has exec.interactiveMode Always, but standard input is not a terminal");
                }
                yield true;
            }
            default -> throw kubeconfig
                    .invalid("exec.interactiveMode is '" + mode + "', but has to be Never, IfAvailable or Always");
        };
    }

    /** Java's console cannot tell, because it also requires standard output to be a terminal. */
    private static boolean inputIsTerminal() throws IOException, InterruptedException {
        return new ProcessBuilder("/bin/sh", "-c", "test -t 0").redirectInput(Redirect.INHERIT).start().waitFor() == 0;
    }

    private Process start(boolean interactive) throws IOException {
        var words = new ArrayList<>(List.of(command));
        exec.path("args").forEach(argument -> words.add(argument.asText()));
        var builder = new ProcessBuilder(words).redirectError(Redirect.INHERIT)
                .redirectInput(interactive ? Redirect.INHERIT : Redirect.PIPE);
        var environment = builder.environment();
        environment.putAll(variables);
        for (var variable : exec.path("env")) {
            var name = Kubeconfig.text(variable, "name");
            if (name.isEmpty() || name.contains("=")) {
                throw kubeconfig.invalid("exec.env has an entry whose name is '" + name + "'");
            }
            environment.put(name, Kubeconfig.text(variable, "value"));
        }
        environment.put("KUBERNETES_EXEC_INFO", new String(Json.bytes(request(interactive)), StandardCharsets.UTF_8));
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw failure(
                    ("cannot be started: " + e.getMessage() + "\n" + Kubeconfig.text(exec, "installHint")).strip());
        }
        process.getOutputStream().close();
        return process;
    }

    private JsonNode request(boolean interactive) {
        var request = JsonNodeFactory.instance.objectNode().put("kind", "ExecCredential").put("apiVersion", version);
        var spec = request.putObject("spec");
        if (exec.path("provideClusterInfo").asBoolean()) {
            describeCluster(spec.putObject("cluster"));
        }
        spec.put("interactive", interactive);
        return request;
    }

    private void describeCluster(ObjectNode described) {
        var cluster = kubeconfig.cluster();
        for (var field : List.of("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url",
                "disable-compression")) {
            if (Kubeconfig.has(cluster, field)) {
                described.set(field, cluster.get(field));
            }
        }
        var authorities = kubeconfig.pem(cluster, "certificate-authority");
        if (!authorities.isEmpty()) {
            described.put("certificate-authority-data",
                    Base64.getEncoder().encodeToString(authorities.getBytes(StandardCharsets.UTF_8)));
        }
        described.set("config", kubeconfig.extension("client.authentication.k8s.io/exec").orElse(described.nullNode()));
    }

    private byte[] output(Process process) throws InterruptedException, ExecutionException, TimeoutException {
        var output = new FutureTask<>(() -> {
            try (var in = process.getInputStream()) {
                return in.readNBytes(MAX_OUTPUT_BYTES);
            }
        });
        Thread.ofPlatform().daemon().start(output);
        if (!process.waitFor(TIMEOUT)) {
            throw new TimeoutException();
        }
        if (process.exitValue() != 0) {
            throw failure("failed with exit code " + process.exitValue());
        }
        return output.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private Credential credential(byte[] output) {
        JsonNode answer;
        try {
            answer = Json.read(output);
        } catch (IOException e) {
            // The parser's message is left out, because it may quote a secret.
            throw failure("printed something that is not an ExecCredential in JSON");
        }
        var answered = Kubeconfig.text(answer, "apiVersion");
        if (!answered.equals(version)) {
            throw failure("answered with the apiVersion '" + answered + "', but exec.apiVersion is " + version);
        }
        var status = answer.path("status");
        var token = Kubeconfig.text(status, "token");
        var certificate = Kubeconfig.text(status, "clientCertificateData");
        var key = Kubeconfig.text(status, "clientKeyData");
        if (certificate.isEmpty() != key.isEmpty() || (token.isEmpty() && key.isEmpty())) {
            throw failure("has to return status.token, or both status.clientCertificateData and status.clientKeyData");
        }
        var expiry = Kubeconfig.text(status, "expirationTimestamp");
        try {
            return new Credential(Credential.bearer(token), certificate, key,
                    expiry.isEmpty() ? Instant.MAX : OffsetDateTime.parse(expiry).toInstant());
        } catch (DateTimeParseException e) {
            throw failure("returned the status.expirationTimestamp '" + expiry + "', which is not a time of RFC 3339");
        }
    }

    private SwarmException failure(String what) {
        return new SwarmException(ErrorCode.FORBIDDEN,
                "the credential plugin " + command + " (exec.command of the user '" + kubeconfig.user() + "') " + what);
    }
}
