package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.cluster.HiveMindSpec;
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
    KNOWLEDGE(ConditionCatalog.KNOWLEDGE_READY, spec -> spec.hiveMind() != null && synchronises(spec.hiveMind()),
            "spec.hiveMind: the ledger of tasks and agents runs, and models are synchronised, but no other knowledge"
                    + " (enabled, syncInterval)."), //
    BACKUP(ConditionCatalog.BACKUP_READY,
            spec -> spec.hiveMind() != null && Boolean.TRUE.equals(spec.hiveMind().backupEnabled()),
            "spec.hiveMind.backupEnabled: this release makes no backups."), //
    CONSENSUS(ConditionCatalog.CONSENSUS_READY,
            spec -> spec.consensus() != null && spec.consensus().weights() != null
                    && spec.consensus().weights().by() == WeightsSpec.By.LEARNED,
            "spec.consensus.weights.by learned: this release learns no weights; all ballots weigh the same."), //
    VOLUMES(ConditionCatalog.VOLUMES_READY, spec -> !spec.persistentVolumes().isEmpty(),
            "spec.persistentVolumes: this release mounts no volumes into agents."), //
    LLM(ConditionCatalog.LLM_READY, spec -> spec.agentTemplate() != null && spec.agentTemplate().llm() != null,
            "spec.agentTemplate.llm: this release does not talk to language models.");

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

    /** Whether spec.hiveMind asks for synchronisation of knowledge; the number of replicas alone does not. */
    private static boolean synchronises(HiveMindSpec hiveMind) {
        return Boolean.TRUE.equals(hiveMind.enabled())
                || hiveMind.syncInterval() != null && !Boolean.FALSE.equals(hiveMind.enabled());
    }
}
