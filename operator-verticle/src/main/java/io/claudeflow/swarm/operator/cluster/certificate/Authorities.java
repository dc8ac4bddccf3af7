package io.claudeflow.swarm.operator.cluster.certificate;

import io.claudeflow.swarm.kit.pki.KeyedCertificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The certificate authorities that a swarm's pods trust; the first one signs. Before an authority expires it gets a successor: pods trust
 * the successor for one generation of certificates before it signs, and the former one for one generation after.
 */
public record Authorities(List<KeyedCertificate> all) {
    public Authorities {
        all = List.copyOf(all);
    }

    /** Authorities for the next generation of certificates. */
    Authorities next(AuthoritySource source) {
        var first = all.getFirst();
        if (all.size() == 1) {
            var successor = source.after(first);
            return successor.equals(first) ? this : new Authorities(List.of(first, successor));
        }
        var second = all.get(1);
        return new Authorities(begins(second).isAfter(begins(first)) ? List.of(second, first) : List.of(first));
    }

    private static Instant begins(KeyedCertificate authority) {
        return authority.certificate().getNotBefore().toInstant();
    }

    /** All certificates in PEM. */
    public String pem() {
        return all.stream().map(KeyedCertificate::certificatePem).collect(Collectors.joining());
    }

    /** Data of a Secret: {@code 0.crt}, {@code 0.key}, and so on. */
    Map<String, String> files() {
        var files = new LinkedHashMap<String, String>();
        for (int at = 0; at < all.size(); at++) {
            files.put(at + ".crt", all.get(at).certificatePem());
            files.put(at + ".key", all.get(at).privateKeyPem());
        }
        return files;
    }

    /** Reads {@link #files}. Throws IllegalArgumentException if there are none. */
    static Authorities read(Map<String, String> files) {
        var all = new ArrayList<KeyedCertificate>();
        for (var pem = files.get("0.crt"); pem != null; pem = files.get(all.size() + ".crt")) {
            all.add(new KeyedCertificate(pem, files.getOrDefault(all.size() + ".key", "")));
        }
        if (all.isEmpty()) {
            throw new IllegalArgumentException("it holds no authority");
        }
        return new Authorities(all);
    }
}
