package io.claudeflow.swarm.kit.pki;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;

class CertificateSignerTest {
    private static final Subject PEER = Subject.peer(List.of("localhost"));

    /** Checks a certificate as Java's TLS does. Throws CertificateException if it is not trusted. */
    private static void believe(KeyedCertificate authority, KeyedCertificate leaf) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", authority.certificate());
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        ((X509TrustManager) factory.getTrustManagers()[0])
                .checkClientTrusted(new X509Certificate[]{leaf.certificate()}, "EC");
    }

    /** An authority that is signed by another one, and whose key identifier is not the one that we would compute, as with Go. */
    private static KeyedCertificate foreign(Instant now) throws Exception {
        var pairs = KeyPairGenerator.getInstance("EC");
        pairs.initialize(256);
        var company = pairs.generateKeyPair();
        var its = pairs.generateKeyPair();
        var holder = new JcaX509v3CertificateBuilder(new X500Name("CN=company"), BigInteger.TWO, Date.from(now),
                Date.from(now.plus(Duration.ofDays(1))), new X500Name("CN=swarm"), its.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[]{1, 2, 3}))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(company.getPrivate()));
        return new KeyedCertificate(Pem.of("CERTIFICATE", holder.getEncoded()),
                Pem.of("PRIVATE KEY", its.getPrivate().getEncoded()));
    }

    @Test
    void whatAnAuthoritySignsIsBelieved() throws Exception {
        var now = Instant.now();
        var own = CertificateSigner.authority("own", now, Duration.ofDays(1));
        var foreign = foreign(now);
        for (var authority : List.of(own, foreign)) {
            believe(authority, CertificateSigner.issue(authority, PEER, now, Duration.ofHours(1)));
        }
        assertThrows(CertificateException.class,
                () -> believe(own, CertificateSigner.issue(foreign, PEER, now, Duration.ofHours(1))));
    }
}
