package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.leader.dispatch.StepsByAgent;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a voter that still owes a ballot time for its next pod, because the ledger may close a decision as soon as a voter is removed or
 * lost. When its pod is gone, such an agent is not removed but declared with a pod that does not exist: its token is refused and its steps
 * run elsewhere, as after any replacement. Only the leader's choice of commands differs, and
 * the next leader finds the waiting agents in the ledger.
 *
 * <p>At an upgrade, every agent gets a new pod. An agent of another release is awaited even if it owes no ballot, because a vote that names it may
 * be on its way into the ledger.
 */
public final class AwaitedVoters {
    /** How long a voter may be silent while it has no pod, or its pod has not connected to this leader yet. */
    public static final long MAX_SILENCE_MILLIS = 120_000;
    /** How long a voter may be absent for any reason under the first edition of the rules, which does not wait for a lost voter even if it decides nothing. */
    public static final long FIRST_EDITION_MAX_SILENCE_MILLIS = 900_000;
    /** The further time for a vote that needs an agent of another release. The operator leaves such an agent an hour to finish its steps. */
    static final long UPGRADE_EXTENSION_MILLIS = 7_200_000;
    /** How long before its deadline a vote is extended, because the extension has to be in the log before the deadline. */
    private static final long EXTENSION_LEAD_MILLIS = 5_000;
    private static final String NO_POD = "none/";

    private final LedgerView view;
    private final TermProposer log;
    private final StepsByAgent stepsByAgent;
    private final Predicate<String> mayStillReconnect;
    /** By agent, its latest registration in this term. */
    private final Map<String, Registration> registered = new HashMap<>();
    /** By agent, the pod of a declaration that is in the log but not in the view yet. */
    private final Map<String, String> proposed = new HashMap<>();
    private final Set<String> removing = new HashSet<>();
    /** The decisions whose extension is being written. */
    private final Set<String> extending = new HashSet<>();
    /** By agent, the open decisions that lack its ballot, as of the sequence number {@link #owedAt}. */
    private final Map<String, List<Decision>> owed = new HashMap<>();
    private long owedAt = -1;

    private record Registration(String podUid, boolean otherRelease) {}

    /** @param mayStillReconnect whether the agent with that UID may still be looking for the replicas after their restart */
    public AwaitedVoters(LedgerView view, TermProposer log, StepsByAgent stepsByAgent,
            Predicate<String> mayStillReconnect) {
        this.view = view;
        this.log = log;
        this.stepsByAgent = stepsByAgent;
        this.mayStillReconnect = mayStillReconnect;
    }

    /** Whether the agent is in the ledger only because its next pod is awaited. */
    public static boolean podless(Agent agent) {
        return agent.declaration().podUid().startsWith(NO_POD);
    }

    /** Writes declarations; to a complete list, which has only the agents with a pod, it adds the awaited voters. */
    public Future<LedgerResult> declare(List<AgentDeclaration> agents, @Nullable Long asOf) {
        var all = new ArrayList<>(agents);
        if (asOf != null) {
            var named = agents.stream().map(AgentDeclaration::agentUid).collect(Collectors.toSet());
            view.agents()
                    .stream()
                    .filter(agent -> !named.contains(agent.uid()) && !ballotsOwed(agent).isEmpty())
                    .forEach(agent -> all.add(withoutPod(agent)));
        }
        agents.forEach(agent -> proposed.put(agent.agentUid(), agent.podUid()));
        return log.submit(new LedgerCommand.DeclareAgents(all, asOf))
                .andThen(_ -> agents.forEach(agent -> proposed.remove(agent.agentUid(), agent.podUid())));
    }

    /** Writes that pods are gone. */
    public Future<LedgerResult> remove(List<String> podUids, String reason) {
        var waiting = new ArrayList<AgentDeclaration>();
        var others = new ArrayList<String>();
        for (var pod : podUids) {
            var agent = view.agentOfPod(pod);
            // If its next pod is on its way into the ledger already, a removal changes nothing, but a declaration would replace that pod.
            if (agent != null && proposed.getOrDefault(agent.uid(), pod).equals(pod)
                    && (mayBeOfOtherRelease(agent.uid()) || !ballotsOwed(agent).isEmpty())) {
                waiting.add(withoutPod(agent));
            } else {
                others.add(pod);
            }
        }
        var removal = new LedgerCommand.RemoveAgents(others, reason);
        return waiting.isEmpty()
                ? log.submit(removal)
                : log.submit(new LedgerCommand.DeclareAgents(waiting, null)).compose(_ -> log.submit(removal));
    }

    public void registered(Agent agent, boolean otherRelease) {
        registered.put(agent.uid(), new Registration(agent.declaration().podUid(), otherRelease));
    }

    public void gone(String agentUid) {
        registered.remove(agentUid);
    }

    /** Whether the agent may need a new pod before it gets a step. An agent's release is unknown until it has connected after the replicas' restart. */
    boolean mayBeOfOtherRelease(String agentUid) {
        var agent = view.agent(agentUid);
        var latest = registered.get(agentUid);
        return agent != null && agent.declaration().job() == null
                && (latest == null ? mayStillReconnect.test(agentUid) : latest.otherRelease());
    }

    /** Whether a task for that agent has to be suspended, because its time would run out in the queue before the agent has a new pod. */
    boolean waitsForNewPod(Task task, String agentUid) {
        return (task.suspended() || task.root().phase() == StepPhase.WAITING) && mayBeOfOtherRelease(agentUid);
    }

    /** Extends the votes that are about to end without a ballot, because an agent of another release does not get the step that would cast it. */
    public void extendVotes() {
        registered.forEach((agentUid, latest) -> {
            var agent = latest.otherRelease() ? view.agent(agentUid) : null;
            for (var decision : agent == null ? List.<Decision>of() : ballotsOwed(agent)) {
                if (needsExtension(decision) && extending.add(decision.id())) {
                    log.submit(new LedgerCommand.ActOnDecision(decision.id(), LedgerCommand.ActOnDecision.Act.EXTEND,
                            "", UPGRADE_EXTENSION_MILLIS)).onComplete(_ -> extending.remove(decision.id()));
                }
            }
        });
    }

    /** With revote, a round lasts until its deadline, so an extension delays the result. Such a round is extended only if a missing ballot matters. */
    private boolean needsExtension(Decision decision) {
        boolean stepsVote = !decision.about().task().isEmpty()
                || decision.rules().settings().fields().containsKey(BallotTasks.SCRIPT);
        return stepsVote && decision.state() == Decision.State.OPEN && !decision.round().extended()
                && decision.round().deadline() - log.now() <= EXTENSION_LEAD_MILLIS
                && !(decision.rules().revote() && decision.count().settled());
    }

    /** Whether an agent without steps that has been silent for so many milliseconds is still waited for, though its lease has ended. */
    public boolean awaits(Agent agent, long silence) {
        var decisions = ballotsOwed(agent);
        if (decisions.stream().anyMatch(decision -> !decision.rules().secondEdition())) {
            return silence < FIRST_EDITION_MAX_SILENCE_MILLIS;
        }
        var latest = registered.get(agent.uid());
        boolean betweenPods = latest == null || !latest.podUid().equals(agent.declaration().podUid());
        return silence < MAX_SILENCE_MILLIS
                && (mayBeOfOtherRelease(agent.uid()) || betweenPods && !decisions.isEmpty());
    }

    /** Removes an agent without a pod once it is no longer waited for. */
    public void release(Agent agent, long silence) {
        if (!awaits(agent, silence) && removing.add(agent.uid())) {
            log.submit(new LedgerCommand.RemoveAgents(List.of(agent.declaration().podUid()), "its pod is gone"))
                    .onComplete(_ -> removing.remove(agent.uid()));
        }
    }

    /** The decisions that lack the agent's ballot. An answer that it was working on is lost with its pod, so that decision is left out. */
    private List<Decision> ballotsOwed(Agent agent) {
        if (view.openDecisions() == 0) {
            return List.of();
        }
        if (owedAt != view.seq()) {
            owedAt = view.seq();
            owed.clear();
            view.decisions().stream().filter(AwaitedVoters::needsItsVoters).forEach(this::addOwed);
        }
        var working = stepsByAgent.of(agent.uid()).stream().map(held -> held.task().uid()).collect(Collectors.toSet());
        return owed.getOrDefault(agent.uid(), List.of())
                .stream()
                .filter(decision -> !working.contains(decision.about().task()))
                .toList();
    }

    /** A question for the queen alone passes to the next queen instead. */
    private static boolean needsItsVoters(Decision decision) {
        return decision.open() && (decision.rules().mode() != Mode.QUEEN || !decision.about().task().isEmpty());
    }

    private void addOwed(Decision decision) {
        for (var voter : decision.electorate()) {
            if (!voter.lost() && !decision.hasVoted(voter.agentUid())) {
                owed.computeIfAbsent(voter.agentUid(), _ -> new ArrayList<>()).add(decision);
            }
        }
    }

    /** Without the lists and labels, which only work needs, so that a complete list of many agents still fits into one entry. */
    private static AgentDeclaration withoutPod(Agent agent) {
        var known = agent.declaration();
        return new AgentDeclaration(known.agentUid(), known.name(), NO_POD + known.agentUid(), known.type(),
                known.priority(), List.of(), List.of(), Map.of(),
                known.maxConcurrentTasks(), known.counted(), known.generation(), known.job());
    }
}
