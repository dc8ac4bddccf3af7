package io.claudeflow.swarm.operator.cluster.certificate;

import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Creates or fetches the certificate authorities of a swarm. */
@FunctionalInterface
public interface AuthoritySource {
    /** Lifetime of an authority that the operator creates, in generations of certificates. */
    int GENERATIONS = 40;

    /**
     * The authority that follows {@code present}: {@code present} itself while it is valid long enough.
     *
     * @param present null: there is none yet
     */
    KeyedCertificate after(@Nullable KeyedCertificate present);

    /**
     * Creates authorities in the operator.
     *
     * @param generation lifetime of a certificate
     */
    static AuthoritySource own(String name, Instant now, Duration generation) {
        return present -> present != null
                && present.certificate()
                        .getNotAfter()
                        .toInstant()
                        .isAfter(now.plus(generation.multipliedBy(2)))
                                ? present
                                : CertificateSigner.authority(name, now, generation.multipliedBy(GENERATIONS));
    }
}
