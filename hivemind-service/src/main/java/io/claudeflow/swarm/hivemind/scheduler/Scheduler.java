package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.scheduler.DeferredRetries.Deferred;
import io.claudeflow.swarm.hivemind.scheduler.SubmitterQueue.Submitter;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns waiting steps to connected agents. The caller reports every change: agents that join and leave, places that are taken and
 * released, steps that wait or no longer do.
 */
public final class Scheduler {
    /** Most empty queues that are kept, because the next task often has the same demand. */
    private static final int MAX_IDLE_QUEUES = 512;
    /** An agent gets this many conversations whatever the others have, so that a slow provider does not hold up the agents of another one. */
    private static final int MIN_CONVERSATIONS = 16;
    /** After the limit of conversations has dropped, one still starts for this many that end, so that an urgent one need not wait for all the others. */
    private static final int RELEASES_PER_START = 4;

    private final Workers workers;
    private final Map<AgentRequirements, StepQueue> queues = new HashMap<>();
    /** The empty queues, least recently used first. */
    private final LinkedHashSet<StepQueue> idle = new LinkedHashSet<>();

    private final ReadyGroups ready = new ReadyGroups();
    private final Map<String, Submitter> submitters = new HashMap<>();

    private final Experience experience = new Experience();
    private final DeferredRetries deferred = new DeferredRetries();
    private final LearnedCosts costs = new LearnedCosts();

    private final Map<Key, Entry> waiting = new HashMap<>();
    /** What {@link #experience} said at that revision. */
    private Map<String, Set<String>> avoided = Map.of();

    private long revision;
    private int maxConversations = Integer.MAX_VALUE;

    /** Passes of the submitter that was served last: a submitter that begins to wait starts with them, without debt or credit. */
    private long passes;

    private record Key(String taskUid, String path) {}

    private record Entry(SubmitterQueue submitterQueue, WaitingStep waiting, TaskSpec spec) {}

    /** @param cluster the cluster's name, with which the names of its agents begin */
    public Scheduler(String cluster) {
        workers = new Workers(cluster, ready);
    }

    /**
     * Adds an agent, or replaces it if it is known; it can get steps from now on.
     *
     * @param conversations if they have no places, they take the others
     */
    public void join(Agent agent, Assignment assignment, int used, Load conversations, PlacementPreference place) {
        workers.join(agent, assignment, used, conversations, place);
    }

    /** Changes the preference of an agent; does nothing if it is the same, or if the agent has not joined. */
    public void move(String agentUid, PlacementPreference place) {
        workers.move(agentUid, place);
    }

    /** Removes an agent: it gets no more steps. */
    public void leave(String agentUid) {
        workers.leave(agentUid);
    }

    public void occupy(Slot slot) {
        workers.change(slot, 1);
    }

    public void release(Slot slot) {
        workers.change(slot, -1);
    }

    /** The load of a team's members together; zero for an unknown team. */
    public Load load(String team) {
        return workers.load(team);
    }

    /** Number of places, and how many are taken. */
    public record Load(int used, int places) {}

    /** Adds a waiting step; its key names the coming attempt. */
    public void add(Task task, Step step) {
        add(task, step, AgentRequirements.ofStep(task.spec(), step.path()));
    }

    /** Adds a waiting step for that agent or team only. */
    public void add(Task task, Step step, String only) {
        add(task, step, AgentRequirements.ofStep(task.spec(), step.path()).by(only));
    }

    private void add(Task task, Step step, AgentRequirements requirements) {
        add(new WaitingStep(task.spec().priority(), task.birth().time(), task.birth().order(), task.key(step)),
                Submitter.nameOf(task.about()), task.spec(), requirements);
    }

    private void add(WaitingStep entry, String account, TaskSpec spec, AgentRequirements requirements) {
        var step = entry.step();
        remove(step.taskUid(), step.path());
        var queue = queue(requirements.avoiding(avoided(spec, step.path())));
        var submitter = submitters.computeIfAbsent(account, name -> new Submitter(name, passes));
        var submitterQueue = queue.submitterQueues.computeIfAbsent(submitter.name,
                _ -> new SubmitterQueue(queue, submitter));
        submitter.submitterQueues.add(submitterQueue);
        idle.remove(queue);
        ready.update(submitterQueue, entry, () -> submitterQueue.waiting.add(entry));
        waiting.put(new Key(step.taskUid(), step.path()), new Entry(submitterQueue, entry, spec));
    }

    /** The pods that a step avoids. */
    private Set<String> avoided(TaskSpec spec, String path) {
        var all = avoided.getOrDefault(Experience.ALL, Set.of());
        var own = avoided.isEmpty() ? null : avoided.get(LearnedCosts.kind(spec.at(path)));
        return own == null ? all : Stream.concat(all.stream(), own.stream()).collect(Collectors.toSet());
    }

    /** If the avoided agents have changed, gives each of them a group of its own, and moves the waiting steps to their new queues. */
    private void followExperience() {
        if (revision == experience.revision()) {
            return;
        }
        revision = experience.revision();

        avoided = experience.avoidedPods();
        workers.avoid(avoided.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        for (var entry : List.copyOf(waiting.values())) {
            var requirements = entry.submitterQueue.queue.requirements;
            if (!requirements.avoided().equals(avoided(entry.spec, entry.waiting.step().path()))) {
                add(entry.waiting, entry.submitterQueue.submitter.name, entry.spec, requirements);
            }
        }
        deferred.all().forEach(retry -> add(retry.waiting(), retry.submitter(), retry.spec(), retry.requirements()));
    }

    /** Removes a step that no longer waits. */
    public void remove(String taskUid, String path) {
        deferred.remove(taskUid, path);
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
        var retry = deferred.get(taskUid, path);
        if (retry != null) {
            int others = others(queue(retry.requirements()), retry.failedAt());
            return others == 0 ? null : new WaitReport(others, others, 1);
        }
        var entry = waiting.get(new Key(taskUid, path));
        if (entry == null || entry.submitterQueue.queue.groups.isEmpty()) {
            return null;
        }
        var queue = entry.submitterQueue.queue;
        int free = queue.groups.stream()
                .flatMap(group -> group.free.stream())
                .mapToInt(freeAgents -> freeAgents.free.size())
                .sum();
        return new WaitReport(queue.members(), queue.members() - free,
                QueuePosition.of(entry.submitterQueue, entry.waiting));
    }

    public Experience experience() {
        return experience;
    }

    public LearnedCosts costs() {
        return costs;
    }

    /** Number of waiting steps. */
    public int waiting() {
        return waiting.size() + deferred.size();
    }

    /**
     * Chooses an agent for a new task and takes a place there; null if none is free or others wait for the same agents. Call it after
     * {@link #place}: then no waiting step could use the agent.
     *
     * @param only the agent or team that may do it; null: any
     */
    public @Nullable Assignment choose(TaskSpec spec, @Nullable String only) {
        var requirements = AgentRequirements.of(spec, false).avoiding(avoided(spec, ""));
        var queue = queue(only == null ? requirements : requirements.by(only));
        var best = queue.idle() ? queue.best() : null;
        if (best == null || isHeldBack(best)) {
            return null;
        }
        var to = cheapest(spec, queue, best);
        occupy(new Slot(to.agentUid(), requirements.conversation()));
        return to;
    }

    /** Places as many waiting steps as possible, the most urgent first, at most {@code max}. Takes the places and removes the steps. */
    public List<Placement> place(int max) {
        followExperience();
        var placed = new ArrayList<Placement>();
        deferred.offer(retry -> placed.size() < max
                && place(retry.waiting().step(), retry.spec(), queue(retry.requirements()), placed));
        for (var group = ready.first(this::mayPlace); group != null
                && placed.size() < max; group = ready.first(this::mayPlace)) {
            var queue = group.wanting.first();
            var submitter = queue.turns.first().submitter;
            var first = queue.turns.first().waiting.first();
            var step = first.step();
            var spec = Objects.requireNonNull(waiting.get(new Key(step.taskUid(), step.path()))).spec;
            if (!place(step, spec, queue, placed)) {
                remove(step.taskUid(), step.path());
                deferred.add(new Deferred(first, submitter.name, spec, queue.requirements, experience.failedAt(step)));
            }
            pass(submitter);
        }
        return placed;
    }

    /**
     * Gives a busy agent the step that it would get next, if that step passes the test. Call it after {@link #place}, so that free agents come first.
     *
     * @param extra how many steps the agent may have beyond its places
     * @return null: nothing was placed
     */
    public @Nullable Placement placeAhead(String agentUid, int extra, Predicate<StepKey> suitable) {
        var worker = workers.of(agentUid);
        var queue = worker == null ? null : worker.nextQueue();
        if (worker == null || queue == null || worker.free() || worker.used >= worker.places + extra
                || deferred.size() > 0) {
            return null;
        }
        var turn = queue.turns.first();
        var step = turn.waiting.first().step();
        if (!suitable.test(step)) {
            return null;
        }
        remove(step.taskUid(), step.path());
        var placement = new Placement(step, worker.assignment, false);
        occupy(placement.slot());
        pass(turn.submitter);
        return placement;
    }

    /** Limits the conversations without a shell of all agents together, because more of them would only wait for the model. */
    public void limitConversations(int total) {
        maxConversations = total;
    }

    /** Whether that limit is reached. */
    public boolean holdsBackConversations() {
        return workers.runningConversations() >= maxConversations;
    }

    private boolean mayPlace(AgentGroup group) {
        return !holdsBackConversations() || !isHeldBack(Objects.requireNonNull(group.wanting.first().best()));
    }

    private boolean isHeldBack(Worker worker) {
        return holdsBackConversations() && worker.used >= MIN_CONVERSATIONS && workers.takesConversations(worker)
                && workers.releasedInARow() < RELEASES_PER_START;
    }

    /** False: no agent is free for it. A retry goes to an agent on which it has not failed, if one is connected. */
    private boolean place(StepKey step, TaskSpec spec, StepQueue queue, List<Placement> placed) {
        var failedAt = experience.failedAt(step);
        boolean elsewhere = !failedAt.isEmpty() && others(queue, failedAt) > 0;
        var worker = elsewhere ? queue.bestExcept(failedAt) : queue.best();
        if (worker == null) {
            return false;
        }
        var to = elsewhere ? worker.assignment : cheapest(spec.at(step.path()), queue, worker);
        remove(step.taskUid(), step.path());
        var placement = new Placement(step, to, queue.requirements.conversation());
        occupy(placement.slot());
        return placed.add(placement);
    }

    /** How long a conversation takes depends on the provider, and not on the agent. */
    private Assignment cheapest(TaskSpec spec, StepQueue queue, Worker best) {
        return queue.requirements.conversation() ? best.assignment : costs.assign(spec, queue, best, workers.byName());
    }

    /** How many agents get the steps of a queue, apart from those with these pods. */
    private int others(StepQueue queue, Set<String> pods) {
        return queue.members()
                - (int) pods.stream().flatMap(workers::ofPod).filter(queue::serves).count();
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
        workers.attach(queue);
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

        queues.remove(oldest.requirements);
        workers.detach(oldest);
    }
}
