package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.scheduler.AgentGroup.Profile;
import io.claudeflow.swarm.hivemind.scheduler.Worker.Membership;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connected agents with their loads, grouped by the queues that they may serve. An agent with slots for conversations is two workers. */
final class Workers {
    private final String cluster;
    private final ReadyGroups ready;
    /** By the name that steps select. */
    private final Map<String, AgentPool> pools = new HashMap<>();
    private final Map<String, Worker> byUid = new HashMap<>();
    private final Map<String, Worker> byName = new HashMap<>();
    private final Map<String, Worker> byPod = new HashMap<>();
    /** The second workers, by the UID of their agent. */
    private final Map<String, Worker> conversations = new HashMap<>();
    private final Map<String, TeamLoad> teams = new HashMap<>();
    /** The team of agents without one, and of all agents in pools of a selected name. */
    private final TeamLoad alone = TeamLoad.none();
    private Set<String> avoidedPods = Set.of();
    private int runningConversations;
    private int releasedInARow;
    private long uses;
    private long groups;

    Workers(String cluster, ReadyGroups ready) {
        this.cluster = cluster;
        this.ready = ready;
    }

    void join(Agent agent, Assignment assignment, int used, Scheduler.Load conversing, PlacementPreference place) {
        leave(agent.uid());
        boolean apart = conversing.places() > 0;
        var team = place.teams().isEmpty() ? alone : teams.computeIfAbsent(place.teams().getFirst(), TeamLoad::new);
        var worker = new Worker(agent, assignment, place, team, apart ? used : used + conversing.used(),
                agent.declaration().maxConcurrentTasks());
        byUid.put(agent.uid(), worker);
        byName.put(agent.name(), worker);
        byPod.put(assignment.podUid(), worker);
        enter(worker, apart ? AgentGroup.Takes.OTHER_STEPS : AgentGroup.Takes.ALL);
        if (apart) {
            var second = new Worker(agent, assignment, place, alone, conversing.used(), conversing.places());
            conversations.put(agent.uid(), second);
            runningConversations += second.used;
            enter(second, AgentGroup.Takes.CONVERSATIONS);
        }
    }

    private void enter(Worker worker, AgentGroup.Takes takes) {
        var declaration = worker.agent.declaration();
        var profile = Profile.of(declaration, worker.place.reserve(), avoidedPods.contains(worker.assignment.podUid()),
                takes);
        for (var name : AgentRequirements.names(declaration.name(), cluster, worker.place)) {
            var group = group(name, profile, declaration);
            group.members++;
            worker.groups.add(new Membership(name,
                    group.freeAgents(name.equals(AgentRequirements.NO_NAME) ? worker.team : alone)));
        }
        worker.team.change(worker.used, worker.places, 1);
        ready.insert(worker);
    }

    private AgentGroup group(String name, Profile profile, AgentDeclaration like) {
        var pool = pools.computeIfAbsent(name, _ -> new AgentPool());
        var known = pool.groups.get(profile);
        if (known != null) {
            return known;
        }
        var group = new AgentGroup(profile, like, groups++);
        pool.groups.put(profile, group);
        pool.queues.forEach(queue -> ready.link(queue, group));
        return group;
    }

    void move(String agentUid, PlacementPreference place) {
        var worker = byUid.get(agentUid);
        if (worker != null && !worker.place.equals(place)) {
            rejoin(worker, place);
        }
    }

    /** Gives each of these agents a group of its own. */
    void avoid(Set<String> pods) {
        var before = avoidedPods;
        avoidedPods = pods;
        for (var worker : List.copyOf(byUid.values())) {
            if (before.contains(worker.assignment.podUid()) != pods.contains(worker.assignment.podUid())) {
                rejoin(worker, worker.place);
            }
        }
    }

    private void rejoin(Worker worker, PlacementPreference place) {
        var second = conversations.get(worker.agent.uid());
        join(worker.agent, worker.assignment, worker.used,
                second == null ? new Scheduler.Load(0, 0) : new Scheduler.Load(second.used, second.places), place);
    }

    void leave(String agentUid) {
        runningConversations -= conversations.containsKey(agentUid) ? conversations.get(agentUid).used : 0;
        Stream.of(byUid.remove(agentUid), conversations.remove(agentUid)).filter(Objects::nonNull).forEach(this::leave);
    }

    private void leave(Worker worker) {
        ready.extract(worker);
        byName.remove(worker.agent.name(), worker);
        byPod.remove(worker.assignment.podUid(), worker);
        boolean last = worker.team.change(-worker.used, -worker.places, -1);
        worker.groups.forEach(member -> part(member, last));
        if (last) {
            teams.remove(worker.team.name);
        }
    }

    /** Removes a member from a group, and the group if it was the last one. */
    private void part(Membership left, boolean last) {
        var group = left.freeAgents().group;
        var pool = pools.get(left.name());
        if (last && left.freeAgents().team != alone) {
            group.dissolve(left.freeAgents().team);
        }
        if (--group.members == 0 && pool != null) {
            pool.groups.remove(group.profile);
            pool.queues.forEach(queue -> ready.unlink(queue, group));
            forget(left.name(), pool);
        }
    }

    private void forget(String name, AgentPool pool) {
        if (pool.empty()) {
            pools.remove(name);
        }
    }

    void change(Slot slot, int by) {
        var worker = (slot.conversation() && conversations.containsKey(slot.agentUid()) ? conversations : byUid)
                .get(slot.agentUid());
        if (worker != null) {
            ready.extract(worker);
            int before = worker.used;
            worker.used = Math.max(0, before + by);
            if (by > 0) {
                worker.lastUsed = ++uses;
            }
            worker.team.change(worker.used - before, 0, 0);
            if (takesConversations(worker)) {
                runningConversations += worker.used - before;
                releasedInARow = by < 0 ? releasedInARow + 1 : 0;
            }
            ready.insert(worker);
        }
    }

    /** Whether it is the second worker of its agent. */
    boolean takesConversations(Worker worker) {
        return conversations.get(worker.agent.uid()) == worker;
    }

    /** How many places for conversations were released since one was taken. */
    int releasedInARow() {
        return releasedInARow;
    }

    /** The steps of all second workers together. */
    int runningConversations() {
        return runningConversations;
    }

    Scheduler.Load load(String team) {
        var known = teams.get(team);
        return known == null ? new Scheduler.Load(0, 0) : new Scheduler.Load(known.used(), known.places());
    }

    /** The agent's worker for scripts; null: the agent has not joined. */
    @Nullable
    Worker of(String agentUid) {
        return byUid.get(agentUid);
    }

    Map<String, Worker> byName() {
        return byName;
    }

    Stream<Worker> ofPod(String podUid) {
        var worker = byPod.get(podUid);
        return worker == null
                ? Stream.empty()
                : Stream.concat(Stream.of(worker), Stream.ofNullable(conversations.get(worker.agent.uid())));
    }

    /** Links a new queue with the groups that may serve it. */
    void attach(StepQueue queue) {
        var pool = pools.computeIfAbsent(queue.requirements.name(), _ -> new AgentPool());
        pool.queues.add(queue);
        pool.groups.values().forEach(group -> ready.link(queue, group));
    }

    void detach(StepQueue queue) {
        var pool = pools.get(queue.requirements.name());
        if (pool != null) {
            pool.queues.remove(queue);
            forget(queue.requirements.name(), pool);
        }
    }
}
