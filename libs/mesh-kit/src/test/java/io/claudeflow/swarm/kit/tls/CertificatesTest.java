package io.claudeflow.swarm.kit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import io.claudeflow.swarm.kit.pki.Subject;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.SSLOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesTest {
    private static final Duration LIFE = Duration.ofHours(1);
    private final KeyedCertificate authority = CertificateSigner.authority("test", Instant.now(), LIFE);

    @TempDir
    private Path folder;

    /** Creates the files as Kubernetes mounts a Secret: links into a folder that is itself reached by a link. */
    @BeforeEach
    void mount() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), authority.certificatePem());
        for (var name : List.of("tls.crt", "tls.key")) {
            Files.createSymbolicLink(folder.resolve(name), Path.of("..data", name));
        }
    }

    private KeyedCertificate put(String version) throws IOException {
        var leaf = CertificateSigner.issue(authority, Subject.peer(List.of(version)), Instant.now(), LIFE);
        put(version, leaf.certificatePem(), leaf.privateKeyPem());
        return leaf;
    }

    private void put(String version, String certificate, String key) throws IOException {
        var data = Files.createDirectory(folder.resolve(version));
        Files.writeString(data.resolve("tls.crt"), certificate);
        Files.writeString(data.resolve("tls.key"), key);
        var next = Files.createSymbolicLink(folder.resolve("next"), Path.of(version));
        Files.move(next, folder.resolve("..data"), StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void shown(KeyedCertificate wanted, X509KeyManager keys) {
        var alias = keys.chooseServerAlias("EC", null, null);
        assertEquals(wanted.certificate(), keys.getCertificateChain(alias)[0]);
        assertEquals(wanted.privateKey(), keys.getPrivateKey(alias));
    }

    @Test
    void eachHandshakeShowsTheNewestThatCanBeRead() throws IOException {
        var first = put("first");
        var keys = (X509KeyManager) Certificates.in(folder).keys().getKeyManagers()[0];
        shown(first, keys);

        var second = put("second");
        shown(second, keys);

        put("broken", second.certificatePem(), "no key");
        shown(second, keys);

        shown(put("third"), keys);
    }

    @Test
    @Tag("thorough")
    void aClientMayTakeLongerForItsHandshakeThanVertxAllowsByDefault() throws Exception {
        var leaf = put("first");
        var certificates = Certificates.in(folder);
        var vertx = Vertx.vertx();
        try (var slow = connect(vertx, certificates.shownOn(new HttpServerOptions()));
                var control = connect(vertx, certificates.shownOn(new HttpServerOptions())
                        .setSslHandshakeTimeout(SSLOptions.DEFAULT_SSL_HANDSHAKE_TIMEOUT + 1))) {
            // Returns when the control server has given up.
            control.getInputStream().readAllBytes();

            var context = SSLContext.getInstance("TLS");
            context.init(null, certificates.trust().getTrustManagerFactory(vertx).getTrustManagers(), null);
            var secured = (SSLSocket) context.getSocketFactory().createSocket(slow, "first", slow.getPort(), true);
            assertEquals(leaf.certificate(), secured.getSession().getPeerCertificates()[0]);
        } finally {
            vertx.close().await();
        }
    }

    private static Socket connect(Vertx vertx, HttpServerOptions options) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        var server = vertx.createHttpServer(options).requestHandler(_ -> {}).listen(0, loopback.getHostAddress());
        return new Socket(loopback, server.await().actualPort());
    }

    @Test
    void whatIsNoCertificateIsRefusedAtOnce() throws IOException {
        put("broken", "no certificate", "no key");
        var certificates = Certificates.in(folder);
        var refused = assertThrows(IllegalArgumentException.class, certificates::keys);
        assertTrue(String.valueOf(refused.getMessage()).contains("PEM"), refused::getMessage);
    }
}
