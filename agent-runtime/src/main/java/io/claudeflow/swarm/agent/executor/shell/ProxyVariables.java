package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.kit.outbound.Outbound;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables with which the programs of scripts find the pod's HTTP proxy. Programs differ in whether they read upper or lower case. */
public final class ProxyVariables {
    private static final String SUFFIX = "_proxy";
    private static final Pattern NAME = Pattern.compile("(?i)(https?|all|no)" + SUFFIX);
    private static final Pattern CREDENTIALS = Pattern.compile("([^/:]+:[^/]+)@");

    private ProxyVariables() {}

    /** Empty if the pod has no proxy. The agent, the swarm's services and the Kubernetes API are never reached through it. */
    public static Map<String, String> of(Map<String, String> pod) {
        var variables = new HashMap<String, String>();
        Stream.of(Outbound.HTTPS_PROXY, Outbound.HTTP_PROXY).forEach(name -> put(variables, name, read(pod, name)));
        if (!variables.isEmpty()) {
            put(variables, Outbound.NO_PROXY, read(pod, Outbound.NO_PROXY));
            Outbound.ALWAYS_DIRECT.forEach(host -> bypass(variables, host));
            bypass(variables, pod.getOrDefault(KubernetesAccess.HOST, ""));
        }
        return variables;
    }

    /** Adds a host to NO_PROXY, if there is a proxy. */
    static void bypass(Map<String, String> variables, String host) {
        var direct = read(variables, Outbound.NO_PROXY);
        // The star is valid only alone.
        if (variables.keySet().stream().anyMatch(ProxyVariables::isName) && !direct.equals("*")) {
            put(variables, Outbound.NO_PROXY,
                    Stream.concat(Stream.of(direct.split(",", -1)), Stream.of(host))
                            .filter(entry -> !entry.isEmpty())
                            .distinct()
                            .collect(Collectors.joining(",")));
        }
    }

    /**
    * Corrects the merged variables of a pod and a task. A task with a proxy of its own gets none of the pod's variables, which might win by their
    * spelling. If it sets only NO_PROXY, that adds to the pod's list.
    */
    static void reconcile(Map<String, String> merged, Map<String, String> pod, Map<String, String> task) {
        var own = task.keySet().stream().filter(ProxyVariables::isName).toList();
        if (!own.stream().allMatch(Outbound.NO_PROXY::equalsIgnoreCase)) {
            merged.keySet().removeIf(name -> isName(name) && !own.contains(name));
        } else if (!own.isEmpty()) {
            put(merged, Outbound.NO_PROXY, read(task, Outbound.NO_PROXY));
            bypass(merged, read(pod, Outbound.NO_PROXY));
        }
    }

    /** The {@code user:password} in the addresses of the proxies, to be masked in the output of steps. */
    public static Map<String, String> credentials(Map<String, String> variables) {
        var found = new HashMap<String, String>();
        Stream.of(Outbound.HTTPS_PROXY, Outbound.HTTP_PROXY)
                .forEach(name -> CREDENTIALS.matcher(read(variables, name))
                        .results()
                        .forEach(match -> found.put(name, match.group(1))));
        return found;
    }

    /** The plain comparison comes first, because each variable of every step passes here. */
    private static boolean isName(String name) {
        return name.regionMatches(true, name.length() - SUFFIX.length(), SUFFIX, 0, SUFFIX.length())
                && NAME.matcher(name).matches();
    }

    private static String read(Map<String, String> variables, String name) {
        return variables.getOrDefault(name, variables.getOrDefault(name.toLowerCase(Locale.ROOT), ""));
    }

    private static void put(Map<String, String> variables, String name, String value) {
        if (!value.isEmpty()) {
            variables.put(name, value);
            variables.put(name.toLowerCase(Locale.ROOT), value);
        }
    }
}
