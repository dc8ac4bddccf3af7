package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.TaskData;

/**
 * The rows of {@code swarm extract} after the first 10,000. Unless such a row fails, it stores neither its log nor its conversation. Those take five
 * times the room of its answer, so a large table would fill the memory, which then keeps no more answers.
 */
public final class LateRows {
    private LateRows() {}

    public static boolean include(Assign assign) {
        var item = assign.getEnvironmentOrDefault(AgentVariables.ITEM, "");
        // A person who redoes one row wants to see what happens.
        if (assign.getFresh() || !item.matches("[0-9]{1,18}") || Long.parseLong(item) <= TaskData.LOGGED_ROWS) {
            return false;
        }
        var settings = ItemSettings.of(assign.getAgentFields());
        return settings.each().data() != null && settings.extracts();
    }
}
