package io.claudeflow.swarm.operator.cluster.certificate;

import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.Pem;
import io.claudeflow.swarm.kit.pki.Subject;
import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A newly issued certificate for a swarm's pods, with its authorities.
 *
 * @param authorities certificates and keys of the authorities, as data of a Secret that only the cluster operator reads
 * @param certificate {@code tls.crt}, {@code tls.key} and {@code ca.crt}, as data of the Secret that the pods mount
 */
public record IssuedCertificate(Map<String, String> authorities, Map<String, String> certificate) {
    public IssuedCertificate {
        authorities = Map.copyOf(authorities);
        certificate = Map.copyOf(certificate);
    }

    /**
     * Issues a certificate for these host names.
     *
     * @param source provides new authorities
     * @param authorities of the last issue; null: there was none
     * @param trusted {@code ca.crt} of the pods' present certificate; null: they have none. The authorities rotate only if it matches
     * them: an issue that was interrupted before pods could see it is repeated
     * @param life lifetime of the certificate
     */
    public static IssuedCertificate next(AuthoritySource source, @Nullable Map<String, String> authorities,
            @Nullable String trusted,
            List<String> hosts, Instant now, Duration life) {
        var signers = authorities == null
                ? new Authorities(List.of(source.after(null)))
                : Authorities.read(authorities);
        if (signers.pem().equals(trusted)) {
            signers = signers.next(source);
        }
        var leaf = CertificateSigner.issue(signers.all().getFirst(), Subject.peer(hosts), now, life);
        return new IssuedCertificate(signers.files(),
                Map.of("tls.crt", leaf.certificatePem(), "tls.key", leaf.privateKeyPem(), "ca.crt", signers.pem()));
    }

    /** Whether the {@code tls.crt} of these files has all the host names; that of an older release may lack some. */
    public static boolean covers(Map<String, String> certificate, List<String> hosts) {
        try {
            var names = Pem.certificate(certificate.getOrDefault("tls.crt", "")).getSubjectAlternativeNames();
            return names != null && names.stream().map(name -> String.valueOf(name.get(1))).toList().containsAll(hosts);
        } catch (CertificateParsingException | IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Serial number and lifetime of a certificate.
     *
     * @param serial different for every certificate
     */
    public record Validity(String serial, Instant begins, Instant ends) {
        /** Reads a certificate; empty: the text is not one. */
        public static Optional<Validity> of(@Nullable String pem) {
            try {
                return pem == null ? Optional.empty() : Optional.of(of(Pem.certificate(pem)));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        private static Validity of(X509Certificate certificate) {
            BigInteger serial = certificate.getSerialNumber();
            return new Validity(serial.toString(16),
                    certificate.getNotBefore().toInstant().plus(CertificateSigner.BACKDATED),
                    certificate.getNotAfter().toInstant());
        }

        /** When to renew the certificate: when a third of its lifetime is left. */
        public Instant renewal() {
            return ends.minus(Duration.between(begins, ends).dividedBy(3));
        }
    }
}
