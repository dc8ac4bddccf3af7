package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.Agent;
import io.claudeflow.swarm.hivemind.ledger.Assignment;
import io.claudeflow.swarm.hivemind.ledger.Step;
import io.claudeflow.swarm.hivemind.ledger.Task;
import io.claudeflow.swarm.hivemind.scheduler.AgentGroup.Profile;
import io.claudeflow.swarm.hivemind.scheduler.SubmitterQueue.Submitter;
import io.claudeflow.swarm.hivemind.scheduler.Worker.Membership;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Assigns waiting steps to connected agents. The caller reports every change: agents that join and leave, places that are taken and
 * released, steps that wait or no longer do.
 */
public final class Scheduler {
    /** Most empty queues that are kept, because the next task often has the same demand. */
    private static final int MAX_IDLE_QUEUES = 512;

    private final String cluster;
    private final Map<AgentRequirements, StepQueue> queues = new HashMap<>();
    /** The empty queues, least recently used first. */
    private final LinkedHashSet<StepQueue> idle = new LinkedHashSet<>();
    /** By the name that steps select. */
    private final Map<String, AgentPool> pools = new HashMap<>();
    private final ReadyGroups ready = new ReadyGroups();
    private final Map<String, Submitter> submitters = new HashMap<>();
    private final Map<String, Worker> workers = new HashMap<>();
    private final Map<String, Worker> byName = new HashMap<>();
    private final LearnedCosts costs = new LearnedCosts();
    private final Map<String, TeamLoad> teams = new HashMap<>();
    /** The team of agents without one, and of all agents in pools of a selected name. */
    private final TeamLoad alone = TeamLoad.none();
    private final Map<Key, Entry> waiting = new HashMap<>();
    private long uses;
    private long groups;
    /** Passes of the submitter that was served last: a submitter that begins to wait starts with them, without debt or credit. */
    private long passes;

    private record Key(String taskUid, String path) {}

    private record Entry(SubmitterQueue submitterQueue, WaitingStep waiting, TaskSpec spec) {}

    /** @param cluster the cluster's name, with which the names of its agents begin */
    public Scheduler(String cluster) {
        this.cluster = cluster;
    }

    /** Adds an agent, or replaces it if it is known; it can get steps from now on. */
    public void join(Agent agent, Assignment assignment, int used, PlacementPreference place) {
        leave(agent.uid());
        var team = place.teams().isEmpty()
                ? alone
                : teams.computeIfAbsent(place.teams().getFirst(), TeamLoad::new);
        var worker = new Worker(agent, assignment, place, team, used);
        workers.put(agent.uid(), worker);
        byName.put(agent.name(), worker);
        for (var name : AgentRequirements.names(agent.name(), cluster, place)) {
            var group = group(name, Profile.of(agent.declaration(), place.reserve()), agent.declaration());
            group.members++;
            worker.groups
                    .add(new Membership(name, group.freeAgents(name.equals(AgentRequirements.NO_NAME) ? team : alone)));
        }
        team.change(used, agent.declaration().maxConcurrentTasks(), 1);
        ready.insert(worker);
    }

    /** Changes the preference of an agent; does nothing if it is the same, or if the agent has not joined. */
    public void move(String agentUid, PlacementPreference place) {
        var worker = workers.get(agentUid);
        if (worker != null && !worker.place.equals(place)) {
            join(worker.agent, worker.assignment, worker.used, place);
        }
    }

    private AgentGroup group(String name, Profile profile, AgentDeclaration like) {
        var pool = pools.computeIfAbsent(name, _ -> new AgentPool());
        var known = pool.groups.get(profile);
        if (known != null) {
            return known;
        }
        var group = new AgentGroup(profile, like, groups++);
        pool.groups.put(profile, group);
        pool.queues.forEach(queue -> link(queue, group));
        return group;
    }

    private void link(StepQueue queue, AgentGroup group) {
        if (!queue.requirements.admits(group.like)) {
            return;
        }
        if (queue.prefers(group)) {
            if (!queue.hasPreferred()) {
                List.copyOf(queue.groups).forEach(other -> dismiss(queue, other));
            }
            engage(queue, group);
        } else {
            queue.others.add(group);
            if (!queue.hasPreferred()) {
                engage(queue, group);
            }
        }
    }

    private void unlink(StepQueue queue, AgentGroup group) {
        queue.others.remove(group);
        if (dismiss(queue, group) && queue.groups.isEmpty()) {
            queue.others.forEach(other -> engage(queue, other));
        }
    }

    private void engage(StepQueue queue, AgentGroup group) {
        queue.groups.add(group);
        if (!queue.turns.isEmpty()) {
            ready.update(group, () -> {
                group.wanting.add(queue);
                group.first = group.wanting.first();
            });
        }
    }

    private boolean dismiss(StepQueue queue, AgentGroup group) {
        if (!queue.groups.remove(group)) {
            return false;
        }
        if (!queue.turns.isEmpty()) {
            ready.update(group, () -> {
                group.wanting.remove(queue);
                group.first = SortedSets.of(group.wanting);
            });
        }
        return true;
    }

    /** Removes an agent: it gets no more steps. */
    public void leave(String agentUid) {
        var worker = workers.remove(agentUid);
        if (worker != null) {
            ready.extract(worker);
            byName.remove(worker.agent.name(), worker);
            boolean last = worker.team.change(-worker.used, -worker.agent.declaration().maxConcurrentTasks(), -1);
            worker.groups.forEach(member -> part(member, last));
            if (last) {
                teams.remove(worker.team.name);
            }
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
            pool.queues.forEach(queue -> unlink(queue, group));
            forget(left.name(), pool);
        }
    }

    private void forget(String name, AgentPool pool) {
        if (pool.empty()) {
            pools.remove(name);
        }
    }

    /** Takes a place at an agent. */
    public void occupy(String agentUid) {
        change(agentUid, 1);
    }

    /** Releases a place at an agent. */
    public void release(String agentUid) {
        change(agentUid, -1);
    }

    private void change(String agentUid, int by) {
        var worker = workers.get(agentUid);
        if (worker != null) {
            ready.extract(worker);
            int before = worker.used;
            worker.used = Math.max(0, before + by);
            if (by > 0) {
                worker.lastUsed = ++uses;
            }
            worker.team.change(worker.used - before, 0, 0);
            ready.insert(worker);
        }
    }

    /** The load of a team's members together; zero for an unknown team. */
    public Load load(String team) {
        var known = teams.get(team);
        return known == null ? new Load(0, 0) : new Load(known.used(), known.places());
    }

    /** Number of places, and how many are taken. */
    public record Load(int used, int places) {}

    /** Adds a waiting step; its key names the coming attempt. */
    public void add(Task task, Step step) {
        add(task, step, AgentRequirements.of(task.spec().at(step.path()), task.spec().workflow().gathers(step.path())));
    }

    /** Adds a waiting step for that agent or team only. */
    public void add(Task task, Step step, String only) {
        add(task, step,
                AgentRequirements.of(task.spec().at(step.path()), task.spec().workflow().gathers(step.path()))
                        .by(only));
    }

    private void add(Task task, Step step, AgentRequirements requirements) {
        remove(task.uid(), step.path());
        var queue = queue(requirements);
        var submitter = submitters.computeIfAbsent(task.about().submitter(), name -> new Submitter(name, passes));
        var submitterQueue = queue.submitterQueues.computeIfAbsent(submitter.name,
                _ -> new SubmitterQueue(queue, submitter));
        submitter.submitterQueues.add(submitterQueue);
        idle.remove(queue);
        var entry = new WaitingStep(task.spec().priority(), task.birth().time(), task.birth().order(), task.key(step));
        ready.update(submitterQueue, entry, () -> submitterQueue.waiting.add(entry));
        waiting.put(new Key(task.uid(), step.path()), new Entry(submitterQueue, entry, task.spec()));
    }

    /** Removes a step that no longer waits. */
    public void remove(String taskUid, String path) {
        var entry = waiting.remove(new Key(taskUid, path));
        if (entry == null) {
            return;
        }
        var submitterQueue = entry.submitterQueue;
        ready.update(submitterQueue, entry.waiting, () -> submitterQueue.waiting.remove(entry.waiting));
        if (submitterQueue.waiting.isEmpty()) {
            submitterQueue.queue.submitterQueues.remove(submitterQueue.submitter.name);
            submitterQueue.submitter.submitterQueues.remove(submitterQueue);
            if (submitterQueue.queue.idle()) {
                rest(submitterQueue.queue);
            }
            if (submitterQueue.submitter.submitterQueues.isEmpty()) {
                submitters.remove(submitterQueue.submitter.name);
            }
        }
    }

    /** A step's position in its queue; null: it does not wait, or no connected agent matches it. */
    public @Nullable WaitReport queuePosition(String taskUid, String path) {
        var entry = waiting.get(new Key(taskUid, path));
        if (entry == null || entry.submitterQueue.queue.groups.isEmpty()) {
            return null;
        }
        var groups = entry.submitterQueue.queue.groups;
        int matching = groups.stream().mapToInt(group -> group.members).sum();
        int free = groups.stream()
                .flatMap(group -> group.free.stream())
                .mapToInt(freeAgents -> freeAgents.free.size())
                .sum();
        return new WaitReport(matching, matching - free, position(entry, groups));
    }

    /**
     * Estimates the position from the order in which submitters take turns: all earlier steps of the same submitter, and for each of these
     * and for the step itself one step of every other submitter, plus or minus the difference in passes.
     */
    private static int position(Entry entry, List<AgentGroup> groups) {
        var submitter = entry.submitterQueue.submitter;
        var submitterQueues = groups.stream()
                .flatMap(group -> group.wanting.stream())
                .distinct()
                .flatMap(queue -> queue.turns.stream())
                .collect(Collectors.groupingBy(submitterQueue -> submitterQueue.submitter));
        long own = submitterQueues.getOrDefault(submitter, List.of())
                .stream()
                .flatMap(submitterQueue -> submitterQueue.waiting.headSet(entry.waiting).stream())
                .limit(WaitReport.LAST)
                .count();
        long others = submitterQueues.entrySet()
                .stream()
                .filter(other -> other.getKey() != submitter)
                .mapToLong(other -> {
                    long turns = own + submitter.passes - other.getKey().passes;
                    return Math.clamp(turns, 0,
                            other.getValue().stream().mapToLong(submitterQueue -> submitterQueue.waiting.size()).sum());
                })
                .sum();
        return (int) Math.min(WaitReport.LAST, own + others + 1);
    }

    public LearnedCosts costs() {
        return costs;
    }

    /** Number of waiting steps. */
    public int waiting() {
        return waiting.size();
    }

    /**
     * Chooses an agent for a new task and takes a place there; null if none is free or others wait for the same agents. Call it after
     * {@link #place}: then no waiting step could use the agent.
     *
     * @param only the agent or team that may do it; null: any
     */
    public @Nullable Assignment choose(TaskSpec spec, @Nullable String only) {
        var requirements = AgentRequirements.of(spec, false);
        var queue = queue(only == null ? requirements : requirements.by(only));
        var best = queue.idle() ? queue.best() : null;
        if (best == null) {
            return null;
        }
        var to = costs.assign(spec, queue, best, byName);
        occupy(to.agentUid());
        return to;
    }

    /** Places as many waiting steps as possible, the most urgent first, at most {@code max}. Takes the places and removes the steps. */
    public List<Placement> place(int max) {
        var placed = new ArrayList<Placement>();
        for (var group = ready.first(); group != null && placed.size() < max; group = ready.first()) {
            var queue = group.wanting.first();
            var submitterQueue = queue.turns.first();
            var step = submitterQueue.waiting.first().step();
            var worker = Objects.requireNonNull(queue.best(), "a group that is ready has a free member");
            var spec = Objects.requireNonNull(waiting.get(new Key(step.taskUid(), step.path()))).spec;
            var to = costs.assign(spec.at(step.path()), queue, worker, byName);
            remove(step.taskUid(), step.path());
            pass(submitterQueue.submitter);
            occupy(to.agentUid());
            placed.add(new Placement(step, to));
        }
        return placed;
    }

    /** A step of that submitter was placed: its next turn comes later, in every queue where it waits. */
    private void pass(Submitter submitter) {
        passes = submitter.passes;
        if (!submitter.due()) {
            return;
        }
        var submitterQueues = List.copyOf(submitter.submitterQueues);
        submitterQueues.forEach(ready::extract);
        submitter.settle();
        submitterQueues.forEach(ready::insert);
    }

    private StepQueue queue(AgentRequirements requirements) {
        var known = queues.get(requirements);
        if (known != null) {
            if (known.idle()) {
                rest(known);
            }
            return known;
        }
        var queue = new StepQueue(requirements);
        queues.put(requirements, queue);
        var pool = pools.computeIfAbsent(requirements.name(), _ -> new AgentPool());
        pool.queues.add(queue);
        pool.groups.values().forEach(group -> link(queue, group));
        rest(queue);
        return queue;
    }

    /** Marks a queue as empty, and drops the least recently used one if there are too many of these. */
    private void rest(StepQueue queue) {
        idle.addLast(queue);
        if (idle.size() <= MAX_IDLE_QUEUES) {
            return;
        }
        var oldest = idle.removeFirst();
        var name = oldest.requirements.name();
        queues.remove(oldest.requirements);
        var pool = pools.get(name);
        if (pool != null) {
            pool.queues.remove(oldest);
            forget(name, pool);
        }
    }
}
