package io.claudeflow.swarm.kit.pki;

import java.util.Collection;
import java.util.List;

/**
 * The subject of a certificate.
 *
 * @param name   its common name, which Kubernetes uses as a client's user name
 * @param groups its organizations, which Kubernetes uses as a client's groups
 * @param hosts  names and IP addresses of the server; empty: it is not a server
 * @param asks   whether it is a client
 */
public record Subject(String name, List<String> groups, List<String> hosts, boolean asks) {
    public Subject {
        groups = List.copyOf(groups);
        hosts = List.copyOf(hosts);
    }

    /** A server with these host names and IP addresses. */
    public static Subject server(String name, Collection<String> hosts) {
        return new Subject(name, List.of(), List.copyOf(hosts), false);
    }

    /** A user in these groups. */
    public static Subject client(String user, List<String> groups) {
        return new Subject(user, groups, List.of(), true);
    }

    /** A server that is also a client of other servers, with these host names and IP addresses. */
    public static Subject peer(List<String> hosts) {
        return new Subject(hosts.getFirst(), List.of(), hosts, true);
    }
}
