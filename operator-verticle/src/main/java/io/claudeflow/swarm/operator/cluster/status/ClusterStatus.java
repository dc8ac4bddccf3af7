package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.MeshStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus.AgentCounts;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus.Phase;
import io.claudeflow.swarm.api.v1alpha1.consensus.WeightsSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.RaftBootstrap;
import io.claudeflow.swarm.operator.cluster.resources.RaftVoters;
import io.claudeflow.swarm.operator.cluster.upgrade.UpgradePlan;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.operator.shared.spec.WarmAgents;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the cluster operator's part of a SwarmCluster's status. The mesh operator's part ({@code status.mesh} and the conditions in
 * {@link #ConditionCatalog.MESH_CONDITIONS}) is read here and never written.
 */
public final class ClusterStatus {
    private static final String LOST_VOLUMES = " If most of their volumes are lost, delete the SwarmCluster and apply it again,"
            + " with spec.hiveMind.restoreFrom: latest if it has backups.";
    private static final String LOST_OPERATOR = "The mesh operator has no ready replica; see its pods (component=operator).";

    private final SwarmCluster cluster;
    private final ObservedResources observed;
    private final @Nullable ApplyFailure failure;
    private final List<Condition> current;
    private final long generation;
    private final List<PodProblem> problems;
    private final List<ConditionState> memory;

    private ClusterStatus(SwarmCluster cluster, ObservedResources observed, List<ApplyFailure> failures,
            List<PodProblem> problems) {
        this.cluster = cluster;
        this.observed = observed;
        this.failure = failures.isEmpty() ? null : failures.getFirst();
        this.current = cluster.getStatus() == null ? List.of() : cluster.getStatus().conditions();
        this.generation = cluster.getMetadata().getGeneration();
        this.problems = problems;
        this.memory = MemoryConditions.of(cluster, observed, problems, current);
    }

    /**
     * Computes the status.
     *
     * @param failures objects that could not be created
     * @param problems problems of the pods of the swarm's own services
     * @param others   conditions that do not affect Ready
     */
    public static SwarmClusterStatus of(SwarmCluster cluster, ObservedResources observed, ClusterObjects objects,
            List<ApplyFailure> failures, List<PodProblem> problems, List<ConditionState> others, Instant now) {
        return new ClusterStatus(cluster, observed, failures, problems).status(objects, others, now);
    }

    /** The fields and conditions that the cluster operator owns, for comparison with the new status. */
    public static SwarmClusterStatus ownPart(SwarmClusterStatus status) {
        return status.partOfClusterOperator(status.conditions()
                .stream()
                .filter(condition -> !ConditionCatalog.MESH_CONDITIONS.contains(condition.getType()))
                .toList());
    }

    private SwarmClusterStatus status(ClusterObjects objects, List<ConditionState> others, Instant now) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var ready = ready();
        var degraded = degraded();
        var facts = new ArrayList<ConditionState>(List.of(ready, progressing(ready, degraded), degraded));
        facts.addAll(memory);
        neural().ifPresent(facts::add);
        autoscaling().ifPresent(facts::add);
        LlmCondition.of(cluster.getSpec(), observed, problems, current).ifPresent(facts::add);
        facts.addAll(others);
        facts.addAll(AccessConditions.of(cluster.getSpec(), names));
        learnedWeights().ifPresent(facts::add);
        facts.addAll(observed.volumes().conditions());
        if (!cluster.isMarkedForDeletion()) {
            RaftVoters.fact(cluster, RaftBootstrap.desired(cluster, observed)).ifPresent(facts::add);
        }
        int made = AgentKind.COUNTED.among(observed.agents(), cluster).size();
        return new SwarmClusterStatus(phase(ready, degraded), generation, UpgradePlan.release(observed), made,
                Labels.countedSelector(names.cluster()),
                new AgentCounts(objects.agentsWanted(), made, connected(), joined()), null, null, null,
                endpoints(names), Conditions.of(facts, current, generation, now));
    }

    /** This release does not implement learned weights. A spec that asks for them gets a condition, which does not affect Ready. */
    private Optional<ConditionState> learnedWeights() {
        var consensus = cluster.getSpec().consensus();
        var weights = consensus == null ? null : consensus.weights();
        if (weights == null || weights.by() != WeightsSpec.By.LEARNED) {
            return Optional.empty();
        }
        return Optional.of(ConditionState.no(ConditionCatalog.CONSENSUS_READY, ConditionCatalog.NOT_AVAILABLE,
                "spec.consensus.weights.by learned: learned weights are not planned; all ballots weigh the same."));
    }

    private Map<String, String> endpoints(ClusterNames names) {
        var scheme = observed.certificate() == null ? "" : "https://";
        var endpoints = new TreeMap<>(Map.of("hivemind", scheme + names.gateway()));
        var memory = cluster.getSpec().memoryOrDefault();
        if (memory != null) {
            endpoints.put("memory", Objects.requireNonNullElse(memory.exposeUrl(), scheme + names.memoryApi()));
        }
        // A service that Ready does not wait for is listed once it serves.
        if (cluster.getSpec().servesNeural()
                ? !awaitsGpu()
                : cluster.getSpec().runsNeural() && observed.neuralReady()) {
            endpoints.put("neural", scheme + names.neuralApi());
        }
        if (AutoscalingSpec.served(cluster.getSpec().autoscaling())) {
            endpoints.put("autoscaler", scheme + names.autoscalerApi());
        }
        return endpoints;
    }

    private Optional<ConditionState> autoscaling() {
        if (!AutoscalingSpec.served(cluster.getSpec().autoscaling())) {
            return Optional.empty();
        }
        var type = ConditionCatalog.AUTOSCALING_READY;
        if (!observed.autoscalerReady()) {
            return Optional.of(ConditionState.no(type, ConditionCatalog.WAITING_FOR_AUTOSCALER,
                    PodProblem.explained("The autoscaler has no ready pod (component=autoscaler).", problems,
                            Labels.AUTOSCALER)));
        }
        var reported = cluster.autoscaling().map(AutoscalingStatus::problems).orElse(List.of());
        return Optional.of(reported.isEmpty()
                ? ConditionState.yes(type, ConditionCatalog.SERVING, "The number of agents follows the load.")
                : ConditionState.no(type, ConditionCatalog.SCALING_IMPAIRED, String.join("; ", reported)));
    }

    /** Whether the autoscaler has made the last change of the spec. Ready does not wait for the agents that it adds to minAgents. */
    private boolean autoscaled() {
        return cluster.autoscaling()
                .map(AutoscalingStatus::scale)
                .filter(scale -> scale.generation() >= generation && scale.manualAt() == null)
                .isPresent()
                && Conditions.holds(current, ConditionCatalog.READY)
                && connected() >= AgentTypeAllocation.defaultSize(cluster.getSpec());
    }

    /** A node with a free GPU may never come, so Ready does not wait for it. */
    private boolean awaitsGpu() {
        var neural = cluster.getSpec().neural();
        return neural != null && neural.acceleration() == NeuralSpec.Acceleration.GPU && !observed.neuralReady();
    }

    /** NeuralReady: the pod as this operator sees it, then the models as the mesh operator does. */
    private Optional<ConditionState> neural() {
        if (!cluster.getSpec().servesNeural()) {
            return Optional.empty();
        }
        var type = ConditionCatalog.NEURAL_READY;
        if (!observed.neuralReady()) {
            return Optional.of(ConditionState.no(type, ConditionCatalog.WAITING_FOR_NEURAL, PodProblem
                    .explained("The neural service has no ready pod (component=neural).", problems, Labels.NEURAL)));
        }
        return Conditions.find(current, ConditionCatalog.MODELS_READY)
                .filter(models -> !stale(models) || autoscaled())
                .map(models -> models.getStatus().equals("True")
                        ? ConditionState.yes(type, models.getReason(), models.getMessage())
                        : ConditionState.no(type, models.getReason(), models.getMessage()))
                .or(() -> Optional.of(ConditionState.no(type, ConditionCatalog.LOADING,
                        "The mesh operator has not reported the models yet.")));
    }

    private ConditionState ready() {
        if (cluster.isMarkedForDeletion()) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.DRAINING,
                    "The SwarmCluster is being deleted.");
        }
        var obstacle = failure;
        if (obstacle != null) {
            return ConditionState.no(ConditionCatalog.READY, obstacle.reason(), obstacle.sentence());
        }
        if (!observed.meshOperatorReady()) {
            return founded()
                    ? ConditionState.unknown(ConditionCatalog.READY, ConditionCatalog.MESH_OPERATOR_UNAVAILABLE,
                            PodProblem.explained(LOST_OPERATOR, problems, Labels.OPERATOR))
                    : ConditionState.no(ConditionCatalog.READY, ConditionCatalog.STARTING,
                            PodProblem.explained("The mesh operator is starting.", problems, Labels.OPERATOR));
        }
        var restored = Conditions.find(current, ConditionCatalog.RESTORED)
                .filter(_ -> !BackupSettings.restored(cluster));
        if (restored.isPresent()) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.RESTORING, restored.get().getMessage());
        }
        var hiveMind = Conditions.find(current, ConditionCatalog.HIVEMIND_READY).orElse(null);
        if (hiveMind == null) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.STARTING,
                    "The mesh operator has not reported yet.");
        }
        if (!hiveMind.getStatus().equals("True")) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.WAITING_FOR_HIVEMIND,
                    PodProblem.explained(hiveMind.getMessage(), problems, Labels.HIVEMIND));
        }
        var agents = Conditions.find(current, ConditionCatalog.AGENTS_READY).orElse(null);
        if (!autoscaled() && (agents == null || !agents.getStatus().equals("True") || stale(agents))) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.WAITING_FOR_AGENTS,
                    agents == null || stale(agents) ? "The agents have not been counted yet." : agents.getMessage());
        }
        var missing = missingMemory();
        if (missing.isPresent()) {
            return missing.get().reason().equals(ConditionCatalog.MEMORY_UNAVAILABLE)
                    ? ConditionState.no(ConditionCatalog.READY, ConditionCatalog.MEMORY_UNAVAILABLE,
                            missing.get().message())
                    : ConditionState.no(ConditionCatalog.READY, ConditionCatalog.WAITING_FOR_MEMORY,
                            missing.get().message());
        }
        var key = missingKey();
        if (key.isPresent()) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.NO_KEY, key.get().getMessage());
        }
        var service = neural().filter(_ -> !observed.neuralReady() && !awaitsGpu())
                .or(() -> LlmCondition.missingGateway(cluster.getSpec(), observed, problems))
                .or(() -> autoscaling().filter(_ -> !observed.autoscalerReady()));
        if (service.isPresent()) {
            return ConditionState.no(ConditionCatalog.READY, service.get().reason(), service.get().message());
        }
        var full = full();
        if (full.isPresent()) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.FULL, full.get().getMessage());
        }
        return ConditionState.yes(ConditionCatalog.READY, ConditionCatalog.ALL_READY,
                cluster.getSpec().memoryOrDefault() == null
                        ? "The hive-mind has a quorum and every wanted agent is registered."
                        : "The hive-mind has a quorum, every wanted agent is registered, and the memory takes writes.");
    }

    private Optional<Condition> full() {
        return Conditions.find(current, ConditionCatalog.CAPACITY_AVAILABLE)
                .filter(capacity -> capacity.getReason().equals(ConditionCatalog.FULL));
    }

    private Optional<ConditionState> missingMemory() {
        return memory.stream()
                .filter(fact -> fact.type().equals(ConditionCatalog.MEMORY_READY) && !fact.holds())
                .findFirst();
    }

    /** EncryptionReady without a key: the memory refuses entries that have to be encrypted. */
    private Optional<Condition> missingKey() {
        return Conditions.find(current, ConditionCatalog.ENCRYPTION_READY)
                .filter(encryption -> cluster.getSpec().memoryOrDefault() != null
                        && encryption.getReason().equals(ConditionCatalog.NO_KEY));
    }

    private boolean stale(Condition condition) {
        var about = condition.getObservedGeneration();
        return about == null || about < generation;
    }

    private ConditionState degraded() {
        var obstacle = failure;
        if (obstacle != null && !obstacle.passes()) {
            return ConditionState.yes(ConditionCatalog.DEGRADED, obstacle.reason(), obstacle.sentence());
        }
        if (founded() && !cluster.isMarkedForDeletion()) {
            if (!observed.meshOperatorReady()) {
                return degraded(ConditionCatalog.MESH_OPERATOR_UNAVAILABLE, LOST_OPERATOR);
            }
            var unreachable = RaftVoters.unreachable(cluster);
            if (unreachable.isPresent()) {
                return degraded(ConditionCatalog.HIVEMIND_UNREACHABLE, unreachable.get() + LOST_VOLUMES);
            }
            if (!Conditions.holds(current, ConditionCatalog.HIVEMIND_READY)) {
                return degraded(ConditionCatalog.NO_LEADER,
                        "The hive-mind has lost its leader; see its pods (component=hivemind)." + LOST_VOLUMES);
            }
            if (missingMemory().filter(fact -> fact.reason().equals(ConditionCatalog.MEMORY_UNAVAILABLE)).isPresent()) {
                return degraded(ConditionCatalog.MEMORY_UNAVAILABLE, MemoryConditions.LOST);
            }
            var key = missingKey();
            if (key.isPresent()) {
                return degraded(ConditionCatalog.NO_KEY, key.get().getMessage());
            }
            var full = full();
            if (full.isPresent()) {
                return degraded(ConditionCatalog.FULL, full.get().getMessage());
            }
        }
        if (!problems.isEmpty() && !cluster.isMarkedForDeletion()) {
            return degraded(ConditionCatalog.POD_FAILED, "Not every pod works.");
        }
        return ConditionState.no(ConditionCatalog.DEGRADED, ConditionCatalog.AS_EXPECTED, "Nothing has failed.");
    }

    /** Condition Degraded, naming one failing pod of every component that has one. */
    private ConditionState degraded(String reason, String sentence) {
        return ConditionState.yes(ConditionCatalog.DEGRADED, reason,
                PodProblem.explained(sentence, problems, Labels.OPERATOR,
                        Labels.HIVEMIND, Labels.MEMORY, Labels.MEMORY_GATEWAY, Labels.NEURAL, Labels.MODEL_GATEWAY,
                        Labels.LLM,
                        Labels.AUTOSCALER, Labels.BACKUP, Labels.TRIAL));
    }

    private ConditionState progressing(ConditionState ready, ConditionState degraded) {
        if (cluster.isMarkedForDeletion()) {
            return ConditionState.yes(ConditionCatalog.PROGRESSING, ConditionCatalog.DRAINING,
                    "Running work is being handed back.");
        }
        if (ready.holds() || degraded.holds()) {
            return ConditionState.no(ConditionCatalog.PROGRESSING, ConditionCatalog.SETTLED, "Nothing is under way.");
        }
        return ready.reason().equals(ConditionCatalog.WAITING_FOR_AGENTS)
                ? ConditionState.yes(ConditionCatalog.PROGRESSING, ConditionCatalog.SCALING, ready.message())
                : ConditionState.yes(ConditionCatalog.PROGRESSING, ConditionCatalog.STARTING, ready.message());
    }

    private Phase phase(ConditionState ready, ConditionState degraded) {
        if (cluster.isMarkedForDeletion()) {
            return Phase.DRAINING;
        }
        if (ready.holds()) {
            return Phase.READY;
        }
        if (degraded.holds()) {
            return Phase.DEGRADED;
        }
        return observed.hivemind() == null ? Phase.PENDING : Phase.STARTING;
    }

    /** Whether the hive-mind has ever had a quorum. */
    private boolean founded() {
        return RaftBootstrap.desired(cluster, observed).state() == RaftBootstrap.State.ESTABLISHED;
    }

    /** Without the warm agents, which are no replicas. */
    private int connected() {
        MeshStatus mesh = cluster.getStatus() == null ? null : cluster.getStatus().mesh();
        return mesh == null
                ? 0
                : mesh.connectedAgents()
                        .entrySet()
                        .stream()
                        .filter(type -> !type.getKey().equals(WarmLabels.TYPE) || WarmAgents.of(cluster).count() == 0)
                        .mapToInt(Map.Entry::getValue)
                        .sum();
    }

    private int joined() {
        var uid = cluster.getMetadata().getUid();
        return (int) observed.agents()
                .stream()
                .filter(agent -> !Owner.controls(cluster, agent) && agent.getStatus() != null
                        && uid.equals(agent.getStatus().clusterUid()))
                .count();
    }
}
