package io.claudeflow.swarm.kit.cluster;

import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import io.claudeflow.swarm.kit.pki.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A certificate authority for one test. */
record TestCertificates(KeyedCertificate authority) {
    private static final Duration LIFE = Duration.ofHours(1);

    static TestCertificates authority(String name) {
        return new TestCertificates(CertificateSigner.authority(name, Instant.now(), LIFE));
    }

    /** Writes {@code tls.crt}, {@code tls.key} and {@code ca.crt} of a new member. */
    Path folder(Path folder, String member) throws IOException {
        return folder(folder, member, Instant.now());
    }

    /** The same with a certificate that was issued at {@code then} and is valid for one hour. */
    Path folder(Path folder, String member, Instant then) throws IOException {
        var leaf = CertificateSigner.issue(authority, Subject.peer(List.of(member)), then, LIFE);
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("tls.crt"), leaf.certificatePem());
        Files.writeString(folder.resolve("tls.key"), leaf.privateKeyPem());
        Files.writeString(folder.resolve("ca.crt"), authority.certificatePem());
        return folder;
    }
}
