package io.claudeflow.swarm.kit.cluster;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.tls.Certificates;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a process joins a mesh.
 *
 * @param mesh         the cluster's name, {@code <namespace>/<name>}; members of other clusters are ignored
 * @param address      the pod's own address; both ports are bound to it alone
 * @param seeds        where to find other members
 * @param busPort      port of the event bus
 * @param memberPort   port of Hazelcast's member traffic, the same on every member
 * @param certificates for mutual TLS on the event bus
 */
public record ClusterConfig(String mesh, String address, Seeds seeds, int busPort, int memberPort,
        Certificates certificates) {
    /** The mesh that the pod joins; absent: none. */
    public static final String MESH = "SWARM_MESH";
    /** The headless service that resolves to the members' addresses. */
    public static final String SERVICE = "SWARM_MESH_SERVICE";
    /** Addresses or names of members, comma-separated, instead of a service. */
    public static final String MEMBERS = "SWARM_MESH_MEMBERS";
    /** The pod's address. */
    public static final String ADDRESS = "POD_IP";

    public static final int BUS_PORT = 15_701;
    public static final int MEMBER_PORT = 5_701;

    /** Where to find other members. Resolved again at every search. */
    public sealed interface Seeds {
        /** All addresses of a name, resolved by the JVM. */
        record Service(String name) implements Seeds {}

        /** A fixed list. */
        record Members(List<String> addresses) implements Seeds {
            public Members {
                addresses = List.copyOf(addresses);
            }
        }
    }

    /**
     * The configuration of a pod; empty: it joins no mesh.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException with all problems
     */
    public static Optional<ClusterConfig> from(Environment environment) {
        var settings = Settings.of(environment.variables());
        var mesh = settings.text(MESH, "");
        if (mesh.isEmpty()) {
            return Optional.empty();
        }
        var address = settings.required(ADDRESS, "127.0.0.1", ClusterConfig::literal);
        var service = settings.text(SERVICE, "");
        var members = Stream.of(settings.text(MEMBERS, "").split(",", -1))
                .map(String::strip)
                .filter(member -> !member.isEmpty())
                .toList();
        if (service.isEmpty() == members.isEmpty()) {
            settings.problem(MESH + " is set, so exactly one of " + SERVICE + " and " + MEMBERS + " has to be");
        }
        var certificates = Certificates.from(settings, environment);
        settings.check();
        var seeds = service.isEmpty() ? new Seeds.Members(members) : new Seeds.Service(service);
        return Optional.of(new ClusterConfig(mesh, address, seeds, BUS_PORT, MEMBER_PORT, certificates));
    }

    private static String literal(String text) {
        try {
            return InetAddress.ofLiteral(text).getHostAddress();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("an IP address is wanted, for example 10.1.2.3", e);
        }
    }
}
