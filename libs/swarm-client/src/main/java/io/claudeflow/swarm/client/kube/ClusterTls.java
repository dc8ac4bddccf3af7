package io.claudeflow.swarm.client.kube;

import io.fabric8.kubernetes.client.internal.CertUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS with the authorities of a kubeconfig's cluster and the certificate of its user. */
final class ClusterTls {
    /** Where operating systems keep their authorities, to which a company adds its own. */
    private static final List<String> SYSTEM_BUNDLES = List.of("/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");
    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END");
    private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$)[A-Za-z\\d-]+(\\.[A-Za-z\\d-]+)*");
    /** The key store exists only in memory. */
    private static final char[] NO_PASSWORD = {};

    private final Kubeconfig kubeconfig;
    private final Map<String, String> variables;
    private String certificate = "";
    private @Nullable SSLSocketFactory sockets;

    ClusterTls(Kubeconfig kubeconfig, Map<String, String> variables) {
        this.kubeconfig = kubeconfig;
        this.variables = variables;
    }

    /** Starts TLS on a connection, and checks that the server has that name. */
    Socket secure(Socket plain, String name, int port, Credential credential) throws IOException {
        var socket = (SSLSocket) sockets(credential).createSocket(plain, name, port, true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (HOST_NAME.matcher(name).matches()) {
            // By itself, Java sends no name that lacks a dot.
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** A new certificate gets a new context, because a resumed TLS session would keep the old identity. */
    private synchronized SSLSocketFactory sockets(Credential credential) throws IOException {
        if (sockets == null || !certificate.equals(credential.certificate())) {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(keys(credential), trust(), null);
                sockets = context.getSocketFactory();
                certificate = credential.certificate();
            } catch (GeneralSecurityException e) {
                throw new IOException("TLS cannot be set up: " + e.getMessage(), e);
            }
        }
        return sockets;
    }

    private KeyManager[] keys(Credential credential) {
        if (credential.certificate().isEmpty()) {
            return new KeyManager[0];
        }
        try {
            var chain = certificates(credential.certificate());
            var algorithm = chain.getFirst().getPublicKey().getAlgorithm();
            var pkcs8 = PKCS8.matcher(credential.key());
            KeyStore store;
            if (pkcs8.find()) {
                var key = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pkcs8.group(1)));
                store = emptyStore();
                store.setKeyEntry("client", KeyFactory.getInstance(algorithm).generatePrivate(key), NO_PASSWORD,
                        chain.toArray(Certificate[]::new));
            } else {
                var key = credential.key()
                        .replaceAll("-----BEGIN EC PARAMETERS-----[^-]+-----END EC PARAMETERS-----", "");
                store = CertUtils.createKeyStore(stream(credential.certificate()), stream(key.strip()), algorithm,
                        NO_PASSWORD, null, NO_PASSWORD);
            }
            var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, NO_PASSWORD);
            return managers.getKeyManagers();
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw kubeconfig.invalid("its client-certificate and client-key, or those from exec, are not a certificate"
                    + " and its key in PEM: " + e.getMessage());
        }
    }

    private TrustManager[] trust() throws IOException, GeneralSecurityException {
        var own = kubeconfig.pem(kubeconfig.cluster(), "certificate-authority");
        if (kubeconfig.cluster().path("insecure-skip-tls-verify").asBoolean()) {
            if (!own.isEmpty()) {
                throw kubeconfig.invalid("it has both certificate-authority and insecure-skip-tls-verify; remove one");
            }
            return new TrustManager[]{new Unverified()};
        }
        var store = emptyStore();
        for (var authority : own.isEmpty() ? systemAuthorities() : authorities("certificate-authority", own)) {
            store.setCertificateEntry(String.valueOf(store.size()), authority);
        }
        return managers(store);
    }

    private List<Certificate> systemAuthorities() throws IOException, GeneralSecurityException {
        var all = new ArrayList<Certificate>(List.of(((X509TrustManager) managers(null)[0]).getAcceptedIssuers()));
        var named = variables.getOrDefault("SSL_CERT_FILE", "");
        var bundle = (named.isEmpty() ? SYSTEM_BUNDLES.stream() : Stream.of(named)).map(Path::of)
                .filter(Files::isReadable)
                .findFirst();
        if (bundle.isPresent()) {
            all.addAll(
                    authorities(bundle.get().toString(), Files.readString(bundle.get(), StandardCharsets.ISO_8859_1)));
        }
        return all;
    }

    private List<Certificate> authorities(String source, String pem) {
        try {
            return certificates(pem);
        } catch (CertificateException e) {
            throw kubeconfig.invalid(source + " has to contain certificates in PEM: " + e.getMessage());
        }
    }

    /** Text around the certificates is allowed, as are the keys of a combined file. */
    private static List<Certificate> certificates(String pem) throws CertificateException {
        var found = new ArrayList<Certificate>();
        var blocks = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----").matcher(pem);
        while (blocks.find()) {
            found.add(CertificateFactory.getInstance("X.509").generateCertificate(stream(blocks.group())));
        }
        if (found.isEmpty()) {
            throw new CertificateException("there is no certificate");
        }
        return found;
    }

    private static TrustManager[] managers(@Nullable KeyStore store) throws GeneralSecurityException {
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        return managers.getTrustManagers();
    }

    /** The format JKS is used because PKCS #12 derives a key in 10,000 rounds, which would delay each command. */
    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Accepts every server, as {@code insecure-skip-tls-verify} demands. */
    private static final class Unverified extends X509ExtendedTrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
