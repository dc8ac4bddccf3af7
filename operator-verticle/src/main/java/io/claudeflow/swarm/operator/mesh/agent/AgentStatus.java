package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus.Phase;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes a SwarmAgent's status. An agent is connected while the hive-mind's leader has an open stream from it. */
final class AgentStatus {
    private AgentStatus() {}

    /** State of an agent besides its Pod. */
    record Seen(boolean connected, boolean otherRelease, int running, Optional<ConditionState> models,
            Optional<String> llmProblem) {}

    /**
     * Computes the status.
     *
     * @param refusal the API server's message if it refused the Pod, else null
     */
    static SwarmAgentStatus of(SwarmAgent agent, SwarmId swarm, PodAction pod, @Nullable String refusal, Seen seen,
            Instant now) {
        var before = agent.getStatus() == null ? SwarmAgentStatus.pending(List.of()) : agent.getStatus();
        long generation = agent.getMetadata().getGeneration();
        var problem = problem(pod).filter(found -> found.holds(now));
        var ready = ready(pod, refusal, seen, wasConnected(before), problem);
        var facts = new ArrayList<ConditionState>();
        facts.add(ClusterResolution.resolved(swarm.cluster()));
        facts.add(ready);
        seen.models().ifPresent(facts::add);
        seen.llmProblem()
                .ifPresent(why -> facts.add(ConditionState.no(ConditionCatalog.LLM_READY, ConditionCatalog.INVALID,
                        "spec.llm: " + why + ".")));
        return new SwarmAgentStatus(phase(ready, pod, wasConnected(before)), generation, swarm.clusterUid(),
                pod instanceof PodAction.Foreign ? null : agent.getMetadata().getName(), ready.holds(), seen.running(),
                Conditions.of(facts, before.conditions(), generation, now));
    }

    /** Problem of the agent's Pod, which may not be certain yet. */
    static Optional<PodProblem> problem(PodAction pod) {
        return pod instanceof PodAction.Keep keep
                ? PodProblem.of(keep.pod(), List.of(), List.of())
                : Optional.empty();
    }

    private static boolean wasConnected(SwarmAgentStatus before) {
        return before.phase() == Phase.CONNECTED || before.phase() == Phase.DISCONNECTED;
    }

    private static ConditionState ready(PodAction pod, @Nullable String refusal, Seen seen, boolean wasConnected,
            Optional<PodProblem> problem) {
        if (refusal != null) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.REFUSED,
                    "The API server refused its pod: " + refusal);
        }
        return switch (pod) {
            case PodAction.Foreign _ -> ConditionState.no(ConditionCatalog.READY, ConditionCatalog.NAME_TAKEN,
                    "A Pod of this name exists and is not this agent's; delete it, or rename the agent.");
            case PodAction.Replace replace when replace.failed() ->
                ConditionState.no(ConditionCatalog.READY, ConditionCatalog.POD_FAILED,
                        "Its pod failed and is made again.");
            case PodAction.Replace _,PodAction.Await _ ->
                ConditionState.no(ConditionCatalog.READY, ConditionCatalog.REPLACING,
                        "Its pod is ending and will be made again.");
            case PodAction.Keep keep when seen.otherRelease() -> otherRelease(keep.pod());
            case PodAction.Create _,PodAction.Keep _ -> connection(seen, wasConnected, problem,
                    pod instanceof PodAction.Keep keep && PodProblem.mayLackAgent(keep.pod()));
        };
    }

    private static ConditionState otherRelease(Pod pod) {
        var image = pod.getSpec()
                .getContainers()
                .stream()
                .filter(container -> container.getName().equals(Labels.AGENT))
                .findFirst()
                .orElseThrow()
                .getImage();
        return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.OTHER_RELEASE, "The image " + image
                + " has the agent of another release, which finishes its steps and gets no new ones."
                + (PodProblem.mayLackAgent(pod)
                        ? " Use an image with the agent of release " + Release.VERSION + "."
                        : ""));
    }

    private static ConditionState connection(Seen seen, boolean wasConnected, Optional<PodProblem> problem,
            boolean ownImage) {
        if (seen.connected()) {
            return ConditionState.yes(ConditionCatalog.READY, ConditionCatalog.CONNECTED,
                    "It has an open stream to the hive-mind.");
        }
        if (problem.isPresent()) {
            return ConditionState.no(ConditionCatalog.READY, ConditionCatalog.POD_FAILED, problem.get().sentence());
        }
        return wasConnected
                ? ConditionState.no(ConditionCatalog.READY, ConditionCatalog.DISCONNECTED,
                        "It has lost its stream to the hive-mind.")
                : ConditionState.no(ConditionCatalog.READY, ConditionCatalog.STARTING,
                        "Its pod was made and has not connected yet."
                                + (ownImage ? " " + PodProblem.MISSING_AGENT : ""));
    }

    private static Phase phase(ConditionState ready, PodAction pod, boolean wasConnected) {
        return switch (pod) {
            case PodAction.Foreign _ -> Phase.FAILED;
            case PodAction.Replace replace when replace.failed() -> Phase.FAILED;
            case PodAction.Replace _,PodAction.Await _ -> Phase.DRAINING;
            case PodAction.Create _,PodAction.Keep _ -> switch (ready.reason()) {
                case ConditionCatalog.CONNECTED -> Phase.CONNECTED;
                case ConditionCatalog.DISCONNECTED -> Phase.DISCONNECTED;
                case ConditionCatalog.OTHER_RELEASE -> Phase.DRAINING;
                case ConditionCatalog.REFUSED -> Phase.FAILED;
                case ConditionCatalog.POD_FAILED -> wasConnected ? Phase.DISCONNECTED : Phase.STARTING;
                default -> Phase.STARTING;
            };
        };
    }
}
