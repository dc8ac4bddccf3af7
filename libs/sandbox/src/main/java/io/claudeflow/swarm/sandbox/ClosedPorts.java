package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.OfflineSettings;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The TCP ports to which a command without the network cannot connect in a pod, besides those below {@link Landlock#FIRST_OPEN_PORT}. Landlock does not
 * look at addresses, so a port that is closed here is closed for the servers of tests too.
 */
final class ClosedPorts {
    /** These are the usual ports of SOCKS and HTTP proxies, of the Kubernetes API, and of the kubelet. */
    static final List<Integer> ALWAYS = List.of(1080, 3128, 6443, 10250, 10255);
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})/?$");

    private ClosedPorts() {}

    /** The ports of the proxies that these variables name. A proxy would lead to every other port. */
    static List<Integer> ofProxies(Map<String, String> variables) {
        return OfflineSettings.PROXIES.stream()
                .flatMap(name -> PORT.matcher(variables.getOrDefault(name, "")).results())
                .map(port -> Integer.valueOf(port.group(1)))
                .filter(port -> port <= Landlock.LAST_PORT)
                .toList();
    }
}
