package io.claudeflow.swarm.operator.cluster.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.pki.CertificateSigner;
import io.claudeflow.swarm.kit.pki.Pem;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class IssuedCertificateTest {
    private static final Duration LIFE = Duration.ofDays(30);
    private static final List<String> HOSTS = List.of("*.demo-mesh.lab.svc", "localhost");

    private static String file(IssuedCertificate issue, String name) {
        return issue.certificate().getOrDefault(name, "");
    }

    private static IssuedCertificate.Validity facts(IssuedCertificate issue) {
        return IssuedCertificate.Validity.of(file(issue, "tls.crt")).orElseThrow();
    }

    /** Whether a pod with the certificates of one issue trusts a pod with those of another one. */
    private static boolean trusted(IssuedCertificate shown, IssuedCertificate by) throws GeneralSecurityException {
        var leaf = Pem.certificate(file(shown, "tls.crt"));
        for (var pem : file(by, "ca.crt").split("(?=-----BEGIN)")) {
            var authority = Pem.certificate(pem);
            try {
                leaf.verify(authority.getPublicKey());
                return true;
            } catch (GeneralSecurityException e) {
                // The next authority may have signed it.
            }
        }
        return false;
    }

    private static IssuedCertificate first(Instant now, Duration life) {
        return IssuedCertificate.next(AuthoritySource.own("demo", now, life), null, null, HOSTS, now, life);
    }

    private static IssuedCertificate after(IssuedCertificate issue, Instant now, Duration life) {
        return after(issue, AuthoritySource.own("demo", now, life), now, life);
    }

    private static IssuedCertificate after(IssuedCertificate issue, AuthoritySource source, Instant now,
            Duration life) {
        return IssuedCertificate.next(source, issue.authorities(), file(issue, "ca.crt"), HOSTS, now, life);
    }

    @Test
    void neighboursInTimeAlwaysBelieveEachOther() throws GeneralSecurityException {
        var now = Instant.parse("2026-12-18T00:00:00Z");
        var issue = first(now, LIFE);
        var signers = new HashSet<String>();
        for (int generation = 0; generation < 200; generation++) {
            assertTrue(facts(issue).ends().isAfter(facts(issue).renewal()));
            now = facts(issue).renewal();
            var next = after(issue, now, LIFE);
            assertTrue(trusted(issue, next) && trusted(next, issue), "generation " + generation);
            assertEquals(now.plus(LIFE), facts(next).ends(), "generation " + generation);
            signers.add(next.authorities().get("0.crt"));
            issue = next;
        }
        assertTrue(signers.size() >= 3, () -> signers.size() + " authorities in eleven years");
    }

    @Test
    void aCertificateNamesItsHosts() throws GeneralSecurityException {
        var issue = first(Instant.now(), LIFE);
        var leaf = Pem.certificate(file(issue, "tls.crt"));
        assertEquals(HOSTS, leaf.getSubjectAlternativeNames().stream().map(name -> name.get(1)).toList());
        assertTrue(IssuedCertificate.covers(issue.certificate(), HOSTS));
        assertFalse(IssuedCertificate.covers(issue.certificate(), List.of("localhost", "demo-neural.lab.svc")));
        assertTrue(IssuedCertificate.Validity.of("nothing of that kind").isEmpty());
        assertTrue(IssuedCertificate.Validity.of(null).isEmpty());
    }

    @Test
    void aLongerLifeDoesNotHurryTheSuccessor() throws GeneralSecurityException {
        var now = Instant.parse("2026-12-18T00:00:00Z");
        var former = first(now, Duration.ofHours(1));
        now = facts(former).renewal();
        var next = after(former, now, LIFE);
        assertTrue(trusted(next, former));
        assertTrue(facts(next).renewal().isAfter(now.plus(Duration.ofHours(20))), () -> facts(next).toString());
    }

    @Test
    void aStepThatNobodySawIsTakenAgain() throws GeneralSecurityException {
        var now = Instant.parse("2026-12-18T00:00:00Z");
        var seen = first(now, LIFE);
        var later = now.plus(LIFE.multipliedBy(39));
        var unseen = after(seen, later, LIFE);
        var again = IssuedCertificate.next(AuthoritySource.own("demo", later, LIFE), unseen.authorities(),
                file(seen, "ca.crt"),
                HOSTS, later, LIFE);
        assertEquals(unseen.authorities(), again.authorities());
        assertTrue(trusted(again, seen));
    }

    /** The lifetime of cert-manager's authorities depends on its issuer, and cert-manager decides when to renew them. */
    @Test
    void authoritiesFromElsewhereFollowEachOther() throws GeneralSecurityException {
        var now = Instant.parse("2026-12-18T00:00:00Z");
        var short90 = Duration.ofDays(90);
        var issue = first(now, LIFE);
        var offered = CertificateSigner.authority("elsewhere", now, short90);
        var signers = new HashSet<String>();
        for (int generation = 0; generation < 60; generation++) {
            now = facts(issue).renewal();
            var ends = offered.certificate().getNotAfter().toInstant();
            if (now.isAfter(ends.minus(short90.dividedBy(3)))) {
                offered = CertificateSigner.authority("elsewhere", now, short90);
            }
            var latest = offered;
            var next = after(issue, _ -> latest, now, LIFE);
            assertTrue(trusted(issue, next) && trusted(next, issue), "generation " + generation);
            assertTrue(facts(next).renewal().isAfter(now.plus(Duration.ofDays(3))), "generation " + generation);
            signers.add(next.authorities().get("0.crt"));
            issue = next;
        }
        assertTrue(signers.size() > 10, () -> signers.size() + " authorities in three years");
    }
}
