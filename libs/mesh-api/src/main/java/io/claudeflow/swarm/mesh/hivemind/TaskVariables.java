package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Channel;
import java.time.Duration;
import java.util.Map;

/**
 * The variables of a SwarmTask that come from Secrets and ConfigMaps. The mesh operator reads them when a step starts, and the leader passes
 * them to the step's agent without storing them.
 *
 * @param secrets those that come from Secrets
 * @param plain those that come from ConfigMaps
 * @param inputs in Base64 by {@code INDEX/KEY}, the files or the credentials of each input
 */
public record TaskVariables(Map<String, String> secrets, Map<String, String> plain, Map<String, String> inputs) {
    /** Served by the mesh operator. A request fails as Invalid if a Secret, a ConfigMap or a key is missing. */
    public static final Channel<Request, TaskVariables> CHANNEL = new Channel<>("operator.variables", Request.class,
            TaskVariables.class, Duration.ofSeconds(5));

    public TaskVariables {
        secrets = Map.copyOf(secrets);
        plain = Map.copyOf(plain);
        inputs = Map.copyOf(inputs);
    }

    /** It names no Secret, so that only the SwarmTask decides what can be read. */
    public record Request(String clusterUid, String name, String taskUid) {}

    @Override
    public String toString() {
        return "variables " + secrets.keySet() + " and " + plain.keySet();
    }
}
