package io.claudeflow.swarm.kit.tls;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.text.Sha256;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The certificate of a pod, and the authorities that it trusts, both in PEM. A renewed certificate is used from the next connection on.
 * Authorities are read when a server or client is opened, so a process must be restarted to trust others.
 *
 * @param own         a folder with {@code tls.crt} and {@code tls.key}; null: the pod has no certificate, and its servers do not use TLS
 * @param authorities a file; null: clients do not use TLS
 */
public record Certificates(@Nullable Path own, @Nullable Path authorities) {
    /** The absolute mount path of a folder with {@code tls.crt}, {@code tls.key} and {@code ca.crt}; absent: no TLS. */
    public static final String FOLDER = "SWARM_MESH_CERTIFICATES";
    /** No TLS, as is allowed on loopback addresses. */
    public static final Certificates NONE = new Certificates(null, null);

    private static final String AUTHORITIES = "ca.crt";
    private static final List<String> FILES = List.of("tls.crt", "tls.key", AUTHORITIES);
    /**
     * curl parses its whole CA bundle in the middle of the handshake. Many such clients in a pod on a busy node can need more than the 10 s
     * that Vert.x allows by default, and curl does not retry the error that follows.
     */
    private static final long HANDSHAKE_TIMEOUT_SECONDS = 60;

    /** Reads the pod's environment. Adds a problem to the settings if files cannot be read. */
    public static Certificates from(Settings settings, Environment environment) {
        return settings.optional(FOLDER, NONE, mount -> in(environment.path(mount)));
    }

    /** The certificates in a folder. Throws IllegalArgumentException with the names of missing files. */
    public static Certificates in(Path folder) {
        var missing = FILES.stream().filter(name -> !Files.isReadable(folder.resolve(name))).toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(folder + " has no readable " + String.join(", ", missing));
        }
        return new Certificates(folder, folder.resolve(AUTHORITIES));
    }

    /** Whether the pod has a certificate. */
    public boolean present() {
        return own != null;
    }

    /** Reads the pod's certificate from its file; empty: it has none, or it cannot be read at the moment. */
    public Optional<X509Certificate> current() {
        if (own == null) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(own.resolve("tls.crt"))) {
            return Optional.of((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in));
        } catch (IOException | CertificateException e) {
            return Optional.empty();
        }
    }

    /** An identifier for certificate authorities, whatever their order. */
    public static String fingerprint(String authorities) {
        var each = authorities.split("(?=-----BEGIN)", -1);
        Arrays.sort(each);
        return Sha256.hex(String.join("", each)).substring(0, 16);
    }

    /** An identifier for the authorities; empty: there are none. Throws IllegalArgumentException if they cannot be read. */
    public String fingerprint() {
        if (authorities == null) {
            return "";
        }
        try {
            return fingerprint(Files.readString(authorities));
        } catch (IOException e) {
            throw new IllegalArgumentException(authorities + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * The certificate with its key, read again at a handshake if it has changed. Only if {@link #present}. Throws IllegalArgumentException
     * if it is not valid.
     */
    public KeyManagerFactory keys() {
        return ReloadingKeyStore.of(Objects.requireNonNull(own));
    }

    /** {@link #keys} for Vert.x servers and clients. */
    public KeyCertOptions identity() {
        return KeyCertOptions.wrap(keys());
    }

    /** The certificate with its key, for APIs that accept only files and read them once. */
    public KeyCertOptions files() {
        var folder = Objects.requireNonNull(own);
        return new PemKeyCertOptions().addCertPath(folder.resolve("tls.crt").toString())
                .addKeyPath(folder.resolve("tls.key").toString());
    }

    /** The trusted authorities. Only if there are any. */
    public TrustOptions trust() {
        return new PemTrustOptions().addCertPath(Objects.requireNonNull(authorities).toString());
    }

    /** Adds TLS to a server, without client certificates. */
    public HttpServerOptions shownOn(HttpServerOptions port) {
        return present()
                ? port.setSsl(true)
                        .setSslEngineOptions(engine())
                        .setUseAlpn(true)
                        .setKeyCertOptions(identity())
                        .setSslHandshakeTimeout(HANDSHAKE_TIMEOUT_SECONDS)
                : port;
    }

    /** Adds mutual TLS to a server: clients need a certificate of the same authorities. */
    public HttpServerOptions demandedOn(HttpServerOptions port) {
        return present() ? shownOn(port).setTrustOptions(trust()).setClientAuth(ClientAuth.REQUIRED) : port;
    }

    /**
     * Adds TLS to a client. It trusts the authorities, and uses the certificate if there is one. Host names are not verified: the
     * authorities sign only for the pods of one swarm, so it does not matter which address of a pod is called.
     */
    public HttpClientOptions usedBy(HttpClientOptions client) {
        if (authorities != null) {
            client.setSsl(true)
                    .setSslEngineOptions(engine())
                    .setUseAlpn(true)
                    .setVerifyHost(false)
                    .setTrustOptions(trust());
        }
        if (present()) {
            client.setKeyCertOptions(identity());
        }
        return client;
    }

    /** BoringSSL, whose handshakes need no JVM that has warmed up. The JDK's engine is used where that library cannot be loaded. */
    public static SSLEngineOptions engine() {
        return OpenSSLEngineOptions.isAvailable() ? new OpenSSLEngineOptions() : new JdkSSLEngineOptions();
    }
}
