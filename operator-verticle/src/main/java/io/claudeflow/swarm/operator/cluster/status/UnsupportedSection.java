package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.consensus.WeightsSpec;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sections of a SwarmCluster's spec that this release does not implement. Each one that is used gets a condition with its name, which does
 * not affect Ready. A section that is absent or disabled has no condition.
 */
enum UnsupportedSection {
    CONSENSUS(ConditionCatalog.CONSENSUS_READY,
            spec -> spec.consensus() != null && spec.consensus().weights() != null
                    && spec.consensus().weights().by() == WeightsSpec.By.LEARNED,
            "spec.consensus.weights.by learned: learned weights are not planned; all ballots weigh the same.");

    private final String type;
    private final Predicate<SwarmClusterSpec> used;
    private final String sentence;

    UnsupportedSection(String type, Predicate<SwarmClusterSpec> used, String sentence) {
        this.type = type;
        this.used = used;
        this.sentence = sentence;
    }

    /** One condition for each section that the spec uses. */
    static List<ConditionState> notAvailable(SwarmClusterSpec spec) {
        return Arrays.stream(values())
                .filter(section -> section.used.test(spec))
                .map(section -> ConditionState.no(section.type, ConditionCatalog.NOT_AVAILABLE, section.sentence))
                .toList();
    }
}
