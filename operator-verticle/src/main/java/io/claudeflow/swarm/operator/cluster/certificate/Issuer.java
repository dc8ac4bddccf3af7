package io.claudeflow.swarm.operator.cluster.certificate;

import java.util.regex.Pattern;

/**
 * A cert-manager issuer, or an external one that cert-manager supports.
 *
 * @param kind {@code ClusterIssuer}, {@code Issuer} (in the swarm's namespace), or a kind of another group
 * @param group its API group
 */
public record Issuer(String kind, String group, String name) {
    /** cert-manager's own group. */
    public static final String CERT_MANAGER = "cert-manager.io";

    private static final Pattern TEXT = Pattern.compile("([A-Za-z0-9]+)(?:\\.([a-z0-9.-]+))?/([a-z0-9.-]+)");

    /** Reads {@code KIND/NAME} or {@code KIND.GROUP/NAME}. Throws IllegalArgumentException naming the allowed forms. */
    public static Issuer parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("allowed are ClusterIssuer/NAME, Issuer/NAME and KIND.GROUP/NAME");
        }
        var group = parts.group(2);
        return new Issuer(parts.group(1), group == null ? CERT_MANAGER : group, parts.group(3));
    }

    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
