package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Agents that differ, for any step, only in how busy they are; and the queues that they may serve. */
final class AgentGroup {
    final Profile profile;
    /** The declaration of one member; all others match the same steps. */
    final AgentDeclaration like;
    final long number;
    /** Members with free places, by team, best first. */
    final TreeSet<FreeAgents> free = new TreeSet<>(FreeAgents.ORDER);
    private final Map<TeamLoad, FreeAgents> freeByTeam = new HashMap<>();
    /** Queues with waiting steps, in the order of their turns. */
    final TreeSet<StepQueue> wanting = new TreeSet<>(StepQueue.ORDER);
    /** The first of {@link #wanting}. */
    @Nullable
    StepQueue first;
    int members;

    /**
     * The properties of an agent that steps can select, and its role.
     *
     * @param reserve whether it mainly gets steps that gather results, and others only if no other agent matches them
     * @param avoidedPod the pod of its only member, if some steps avoid that agent; else empty
     */
    record Profile(String type, List<String> capabilities, List<String> specialization, Map<String, String> labels,
            boolean reserve, String avoidedPod, Takes takes) {
        static Profile of(AgentDeclaration agent, boolean reserve, boolean avoided, Takes takes) {
            return new Profile(agent.type(), agent.capabilities(), agent.specialization(), agent.labels(), reserve,
                    avoided ? agent.podUid() : "", takes);
        }
    }

    /** Which steps the members' slots are for. */
    enum Takes {
        ALL,
        CONVERSATIONS,
        OTHER_STEPS;

        boolean fits(AgentRequirements step) {
            return this == ALL || step.conversation() == (this == CONVERSATIONS);
        }
    }

    AgentGroup(Profile profile, AgentDeclaration like, long number) {
        this.profile = profile;
        this.like = like;
        this.number = number;
    }

    /** The free members that belong to that team. */
    FreeAgents freeAgents(TeamLoad team) {
        return freeByTeam.computeIfAbsent(team, one -> new FreeAgents(this, one));
    }

    /** Removes a team that has no members any more. */
    void dissolve(TeamLoad team) {
        freeByTeam.remove(team);
    }

    /** Whether a step can be assigned to a member now. */
    boolean ready() {
        return !free.isEmpty() && !wanting.isEmpty();
    }
}
