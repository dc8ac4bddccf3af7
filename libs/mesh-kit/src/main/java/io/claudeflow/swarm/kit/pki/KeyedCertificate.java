package io.claudeflow.swarm.kit.pki;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/**
 * A certificate with its private key, both as PEM text (the key as PKCS #8).
 *
 * @param certificatePem one certificate
 * @param privateKeyPem  its EC key; secret
 */
public record KeyedCertificate(String certificatePem, String privateKeyPem) {
    /** Throws IllegalArgumentException if the text is not a certificate. */
    public X509Certificate certificate() {
        return Pem.certificate(certificatePem);
    }

    /** Throws IllegalArgumentException if the text is not an EC key. */
    public PrivateKey privateKey() {
        try {
            var body = privateKeyPem.replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
            return KeyFactory.getInstance("EC")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(body)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException("not an EC key in PKCS #8 PEM form: " + e.getMessage(), e);
        }
    }

    /** For Vert.x servers and clients. */
    public KeyCertOptions options() {
        return new PemKeyCertOptions().addCertValue(Buffer.buffer(certificatePem))
                .addKeyValue(Buffer.buffer(privateKeyPem));
    }

    /** Does not show the key. */
    @Override
    public String toString() {
        return "KeyedCertificate[" + certificate().getSubjectX500Principal() + "]";
    }
}
