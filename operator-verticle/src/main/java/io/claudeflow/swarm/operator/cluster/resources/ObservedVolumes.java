package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the claims of a swarm's volumes show. They may differ from the claim templates, which cannot change.
 *
 * @param retained   whether an earlier SwarmCluster has left its ledger for this one, which is not founded yet
 * @param memory     the capacity of the memory's smallest volume; null: unknown
 * @param files      whether the swarm has its claim for the files of tasks
 * @param conditions about sizes, retention and the shared volumes
 */
public record ObservedVolumes(boolean retained, @Nullable Quantity memory, boolean files,
        List<ConditionState> conditions) {
    public static final ObservedVolumes NONE = new ObservedVolumes(false, null, false, List.of());

    public ObservedVolumes {
        conditions = List.copyOf(conditions);
    }
}
