package io.claudeflow.swarm.local.api;

import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import io.claudeflow.swarm.local.pki.CertificateAuthority;
import io.claudeflow.swarm.local.pki.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * The certificates, keys and tokens of the API server.
 *
 * @param caPem         the CA certificate of clients, kubelets and the server itself
 * @param server        the HTTPS server's certificate
 * @param kubeletClient the client certificate for requests to kubelets
 * @param tokenSigner   signs service account tokens
 * @param adminToken    the bearer token of the kubeconfig's user; secret
 */
public record Credentials(String caPem, KeyedCertificate server, KeyedCertificate kubeletClient,
        KeyedCertificate tokenSigner, String adminToken) {
    private static final String AUTHORITY = "swarm-local-ca";
    private static final int TOKEN_BYTES = 24;

    /** Creates credentials that are not stored. Loads the certificate library, which takes some hundred milliseconds the first time. */
    public static Credentials create(CertificateAuthority authority, Collection<String> hosts) {
        return new Credentials(authority.certificatePem(), server(authority, hosts), kubeletClient(authority),
                authority.client("service-accounts", List.of()), token());
    }

    /**
     * Loads credentials from a directory, and creates those that are missing or about to expire. So tokens and kubeconfigs stay valid after
     * a restart. Blocking.
     *
     * @param hosts additional names and addresses of the server, besides localhost and the Service's
     */
    public static Credentials loadOrCreate(Path directory, Collection<String> hosts) throws IOException {
        var authority = CertificateAuthority.loadOrCreate(directory, AUTHORITY);
        // The name depends on the hosts, so that other hosts get another certificate.
        var serverName = "apiserver-" + Integer.toHexString(new LinkedHashSet<>(hosts).hashCode());
        var server = authority.loadOrIssue(directory, serverName, ca -> server(ca, hosts));
        var kubelet = authority.loadOrIssue(directory, "apiserver-kubelet-client", Credentials::kubeletClient);
        var signer = authority.loadOrCreateTokenSigner(directory);
        return new Credentials(authority.certificatePem(), server, kubelet, signer, token(directory));
    }

    private static String token(Path directory) throws IOException {
        return SecretFile.readOrWrite(directory.resolve("admin.token"), Credentials::token);
    }

    private static String token() {
        var bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static KeyedCertificate server(CertificateAuthority authority, Collection<String> hosts) {
        var names = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1", "kubernetes", "kubernetes.default",
                "kubernetes.default.svc", "kubernetes.default.svc.cluster.local", "10.96.0.1"));
        names.addAll(hosts);
        return authority.server("kube-apiserver", names);
    }

    private static KeyedCertificate kubeletClient(CertificateAuthority authority) {
        return authority.client("kube-apiserver-kubelet-client", List.of("system:masters"));
    }

    /** Omits secrets. */
    @Override
    public String toString() {
        return "Credentials[" + server + "]";
    }
}
