package io.claudeflow.swarm.workspace.environment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables with which build tools use what they have, instead of waiting for a network that is closed. This class has no side effects. */
public final class OfflineSettings {
    /** A command without the network does not get these variables. */
    public static final List<String> PROXIES = List.of("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "http_proxy",
            "https_proxy", "all_proxy");
    /** Tests and build scripts can read this variable. */
    private static final String MARKER = "SWARM_OFFLINE";
    /** Gradle has no variable for its offline mode. Without that mode, it fails once its list of a dynamic version is a day old. */
    public static final String GRADLE_INIT_SCRIPT = "if (System.getenv('" + MARKER
            + "')) { gradle.startParameter.offline = true }\n";
    /** pip names the cause of a failure only when it tries again. npm stays online, because tests may start a registry of their own. */
    private static final Map<String, String> DEFAULTS = Map.of(MARKER, "1", "CARGO_NET_OFFLINE", "true", "UV_OFFLINE",
            "1", "PIP_RETRIES", "1", "PIP_DISABLE_PIP_VERSION_CHECK", "1", "npm_config_prefer_offline", "true",
            "npm_config_fetch_retries", "0", "npm_config_audit", "false", "npm_config_update_notifier", "false");

    private OfflineSettings() {}

    /** Returns a copy of the variables for a command without the network. A setting that the task has made stays. */
    public static Map<String, String> addedTo(Map<String, String> variables) {
        var all = new HashMap<>(variables);
        PROXIES.forEach(all::remove);
        DEFAULTS.forEach(all::putIfAbsent);
        all.merge("MAVEN_ARGS", "--offline", (given, offline) -> given + " " + offline);
        return all;
    }
}
