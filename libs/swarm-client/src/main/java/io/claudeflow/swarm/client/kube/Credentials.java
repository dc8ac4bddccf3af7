package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The credential of a kubeconfig's user. It is obtained on first use, and again when it has expired or the server has refused it. */
final class Credentials {
    /** Files with tokens and certificates are replaced while a command runs. kubectl reads a token's file as often. */
    private static final Duration REREAD_INTERVAL = Duration.ofMinutes(1);

    private final Kubeconfig kubeconfig;
    private final Map<String, String> variables;
    private final AtomicReference<@Nullable Credential> valid = new AtomicReference<>();
    private boolean obtained;

    Credentials(Kubeconfig kubeconfig, Map<String, String> variables) {
        this.kubeconfig = kubeconfig;
        this.variables = variables;
    }

    /** Blocks while a plugin runs, so that a person is asked to log in only once. */
    synchronized Credential current() {
        var credential = valid.get();
        if (credential == null || Instant.now().isAfter(credential.expiry())) {
            credential = obtain();
            obtained = true;
            valid.set(credential);
        }
        return credential;
    }

    /** Forgets that credential, unless another request has already replaced it. */
    void refused(Credential credential) {
        valid.compareAndSet(credential, null);
    }

    /** Whether a further attempt can get another credential. */
    boolean renewable() {
        var user = kubeconfig.account();
        return user.hasNonNull("exec") || user.hasNonNull("auth-provider") || Kubeconfig.has(user, "tokenFile")
                || Kubeconfig.has(user, "client-certificate");
    }

    private Credential obtain() {
        if (!kubeconfig.secure()) {
            // Like kubectl, the command sends no secret without TLS.
            return Credential.ANONYMOUS;
        }
        var user = kubeconfig.account();
        var authorization = authorization(user);
        var certificate = kubeconfig.pem(user, "client-certificate");
        if (authorization.isEmpty() && certificate.isEmpty() && user.hasNonNull("exec")) {
            return new ExecPlugin(kubeconfig, variables).run();
        }
        var key = certificate.isEmpty() ? "" : kubeconfig.pem(user, "client-key");
        if (!certificate.isEmpty() && key.isEmpty()) {
            throw kubeconfig.invalid("client-certificate needs client-key or client-key-data");
        }
        return new Credential(authorization, certificate, key, Instant.now().plus(REREAD_INTERVAL));
    }

    private String authorization(JsonNode user) {
        var token = Kubeconfig.text(user, "token");
        var basic = Kubeconfig.text(user, "username") + ":" + Kubeconfig.text(user, "password");
        if (!basic.equals(":")) {
            if (!token.isEmpty() || Kubeconfig.has(user, "tokenFile")) {
                throw kubeconfig.invalid("its user has both a token and a username; remove one");
            }
            return "Basic " + Base64.getEncoder().encodeToString(basic.getBytes(StandardCharsets.UTF_8));
        }
        if (Kubeconfig.has(user, "tokenFile")
                && (token.isEmpty() || Files.isReadable(Path.of(Kubeconfig.text(user, "tokenFile"))))) {
            token = kubeconfig.file(user, "tokenFile");
        }
        if (token.isEmpty() && user.hasNonNull("auth-provider")) {
            token = OidcProvider.token(kubeconfig, obtained && valid.get() == null);
        }
        return Credential.bearer(token);
    }
}
