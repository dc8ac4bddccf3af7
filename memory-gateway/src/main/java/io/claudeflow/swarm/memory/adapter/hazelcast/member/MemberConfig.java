package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.util.List;

/**
 * A member's configuration, from its pod's environment and mounts.
 *
 * @param members  {@code host:port} of all configured members, including this one; the port is the same for all
 * @param host     the pod's address, to which every port is bound
 * @param password the gateway's
 * @param room     the limit for entries, in bytes
 */
record MemberConfig(List<String> members, String host, int monitoringPort, String password, long room) {
    /** Hazelcast's maximum number of backups. */
    private static final int MAX_BACKUPS = 6;

    MemberConfig {
        members = List.copyOf(members);
    }

    /**
     * Reads variables and mounted files.
     *
     * @throws io.claudeflow.swarm.kit.config.ConfigException naming every problem at once
     */
    static MemberConfig from(Environment environment) {
        var settings = Settings.of(environment.variables(), MemoryVariables.PREFIX);
        var config = new MemberConfig(
                settings.required(MemoryBackend.HAZELCAST.variable(), List.of("localhost:0"), MemberConfig::members),
                settings.text(MeshVariables.POD_IP),
                settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING),
                settings.required(MemoryVariables.CREDENTIALS, "",
                        mount -> environment.text(mount, MemoryVariables.PASSWORD)),
                settings.required(MemoryVariables.ROOM, 0L, Long::parseLong));
        settings.check();
        return config;
    }

    private static List<String> members(String text) {
        var members = List.of(text.split(","));
        if (!members.stream().allMatch(member -> member.matches("[^:]+:[0-9]{1,5}"))
                || members.stream().map(MemberConfig::port).distinct().count() > 1) {
            throw new IllegalArgumentException("host:port of each member is wanted, with one port for all");
        }
        return members;
    }

    private static int port(String member) {
        return Integer.parseInt(member.substring(member.indexOf(':') + 1));
    }

    int port() {
        return port(members.getFirst());
    }

    /** The number of backups of each entry. */
    int backups() {
        return Math.min(members.size() - 1, MAX_BACKUPS);
    }

    /** The number of members that must see each other before they accept writes, so that two halves never both do. */
    int majority() {
        return members.size() / 2 + 1;
    }

    @Override
    public String toString() {
        return "MemberConfig[members=" + members + ", host=" + host + ", password=****, room=" + room + "]";
    }
}
