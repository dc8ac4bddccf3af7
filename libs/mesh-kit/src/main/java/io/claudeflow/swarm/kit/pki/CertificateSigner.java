package io.claudeflow.swarm.kit.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Creates certificates with EC keys on P-256. This class loads Bouncy Castle, which takes some hundred milliseconds, so use it only to
 * issue certificates. Thread-safe; creating a key takes milliseconds.
 */
public final class CertificateSigner {
    /** Certificates are valid from this time before their signature, for clocks that are behind. */
    public static final Duration BACKDATED = Duration.ofMinutes(5);

    private static final int SERIAL_BITS = 127;

    private CertificateSigner() {}

    /** A new certificate authority with that common name. */
    public static KeyedCertificate authority(String name, Instant now, Duration life) {
        var pair = pair();
        var subject = new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
        return signed(subject, pair.getPrivate(), keyIdentifier(pair.getPublic()), subject, pair, now, now.plus(life),
                builder -> {
                    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
                    builder.addExtension(Extension.keyUsage, true, new KeyUsage(
                            KeyUsage.keyCertSign | KeyUsage.cRLSign | KeyUsage.digitalSignature));
                });
    }

    /** A new certificate, signed by the authority. It does not expire later than the authority. */
    public static KeyedCertificate issue(KeyedCertificate authority, Subject to, Instant now, Duration life) {
        var issuer = authority.certificate();
        var end = now.plus(life);
        var last = issuer.getNotAfter().toInstant();
        var subject = new X500NameBuilder(BCStyle.INSTANCE);
        to.groups().forEach(group -> subject.addRDN(BCStyle.O, group));
        return signed(X500Name.getInstance(issuer.getSubjectX500Principal().getEncoded()), authority.privateKey(),
                keyIdentifier(issuer), subject.addRDN(BCStyle.CN, to.name()).build(), pair(), now,
                end.isBefore(last) ? end : last, builder -> {
                    builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
                    builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
                    builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes(to)));
                    if (!to.hosts().isEmpty()) {
                        builder.addExtension(Extension.subjectAlternativeName, false, names(to.hosts()));
                    }
                });
    }

    private static KeyPurposeId[] purposes(Subject subject) {
        var purposes = new ArrayList<KeyPurposeId>();
        if (!subject.hosts().isEmpty()) {
            purposes.add(KeyPurposeId.id_kp_serverAuth);
        }
        if (subject.asks()) {
            purposes.add(KeyPurposeId.id_kp_clientAuth);
        }
        return purposes.toArray(KeyPurposeId[]::new);
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream().map(host -> {
            boolean address = host.contains(":") || host.matches("\\d+(\\.\\d+){3}");
            return new GeneralName(address ? GeneralName.iPAddress : GeneralName.dNSName, host);
        }).toArray(GeneralName[]::new));
    }

    @FunctionalInterface
    private interface Extensions {
        void addTo(X509v3CertificateBuilder builder) throws IOException;
    }

    private static KeyedCertificate signed(X500Name issuer, PrivateKey signer, byte[] signerId, X500Name subject,
            KeyPair pair, Instant now, Instant end, Extensions extensions) {
        try {
            var builder = new JcaX509v3CertificateBuilder(issuer, new BigInteger(SERIAL_BITS, new SecureRandom()),
                    Date.from(now.minus(BACKDATED)), Date.from(end), subject, pair.getPublic());
            // An authority and its successor have the same name; the key identifiers distinguish them.
            builder.addExtension(Extension.subjectKeyIdentifier, false,
                    new SubjectKeyIdentifier(keyIdentifier(pair.getPublic())));
            builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(signerId));
            extensions.addTo(builder);
            var holder = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer));
            return new KeyedCertificate(Pem.of("CERTIFICATE", holder.getEncoded()),
                    Pem.of("PRIVATE KEY", pair.getPrivate().getEncoded()));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("no certificate for " + subject + ": " + e.getMessage(), e);
        }
    }

    /**
     * The key identifier in the authority's own certificate. Other software may compute it differently, and a certificate with another
     * identifier is not trusted.
     */
    private static byte[] keyIdentifier(X509Certificate authority) {
        var extension = authority.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return extension == null
                ? keyIdentifier(authority.getPublicKey())
                : SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(extension).getOctets())
                        .getKeyIdentifier();
    }

    private static byte[] keyIdentifier(PublicKey key) {
        try {
            return new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key).getKeyIdentifier();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-1", e);
        }
    }

    private static KeyPair pair() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no EC keys on P-256", e);
        }
    }
}
