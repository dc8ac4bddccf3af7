package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.util.Optional;

/**
 * Why a desired object does not exist.
 *
 * @param reason   for the condition, from {@link ConditionCatalog}
 * @param sentence for the condition: what is wrong and what to do
 * @param passes   whether it resolves by itself: nothing has failed, and nobody has to act
 */
public record ApplyFailure(String reason, String sentence, boolean passes) {
    /** Empty if the object exists, or its namespace is ending. */
    public static Optional<ApplyFailure> of(ApplyResult<?> result, String kind, String name) {
        var object = kind + " '" + name + "'";
        return Optional.ofNullable(switch (result) {
            case ApplyResult.Unchanged<?> _,ApplyResult.Written<?> _,ApplyResult.Ending<?> _ -> null;
            case ApplyResult.NameTaken<?> _ -> new ApplyFailure(ConditionCatalog.NAME_TAKEN,
                    object + " exists and was not made for this SwarmCluster; delete or rename it.", false);
            case ApplyResult.Former<?> _ -> new ApplyFailure(ConditionCatalog.STARTING,
                    object + " of an earlier SwarmCluster of this name is still being removed.", true);
            case ApplyResult.Awaited<?>(var words) -> new ApplyFailure(ConditionCatalog.STARTING, words, true);
            case ApplyResult.Refused<?>(var words) ->
                new ApplyFailure(ConditionCatalog.REFUSED, "The API server refused " + object + ": " + words, false);
        });
    }
}
