package io.claudeflow.swarm.operator.mesh.decision;

import io.claudeflow.swarm.api.v1alpha1.cluster.QueenMode;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.consensus.ConsensusSpec;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.taskjson.TaskReader;
import org.jspecify.annotations.Nullable;

/** Maps {@code spec.consensus} to the hive-mind's decision settings; fields that the spec leaves out stay out. */
public final class ConsensusSettings {
    private ConsensusSettings() {}

    /** Default settings for all decisions of a SwarmCluster. With queenMode centralized the queen decides, unless the spec names a mode. */
    public static DecisionSettings of(SwarmClusterSpec cluster) {
        var settings = of(cluster.consensus());
        if (cluster.consensusThreshold() != null) {
            settings = settings.or("threshold", cluster.consensusThreshold().toPlainString());
        }
        return cluster.queenMode() == QueenMode.CENTRALIZED ? settings.or("mode", "queen") : settings;
    }

    static DecisionSettings of(@Nullable ConsensusSpec spec) {
        return spec == null ? DecisionSettings.NONE : TaskReader.consensus(spec);
    }

}
