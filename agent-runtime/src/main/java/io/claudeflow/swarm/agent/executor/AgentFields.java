package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a task that are meant for its agents. The hive-mind passes them on as JSON, and reads only {@code each} and {@code reuse}, through
 * {@link ItemSettings}. Each is a component with the name that it has in SwarmTaskSpec, and is null if the task does not set it.
 */
public record AgentFields(@Nullable String setup, @Nullable String borrow, @Nullable List<String> protect,
        ItemSettings.@Nullable Each each, @Nullable String reuse, @Nullable Boolean network, @Nullable Boolean flex) {
    public static final AgentFields NONE = Json.read("{}", AgentFields.class);
    /** They are read several times for each item of a task. */
    private static final LruCache<String, AgentFields> RECENT = new LruCache<>(16);

    public static AgentFields read(String json) {
        return json.isEmpty() ? NONE : RECENT.get(json, () -> Json.read(json, AgentFields.class));
    }
}
