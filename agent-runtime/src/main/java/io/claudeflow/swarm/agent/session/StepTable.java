package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of the agent's steps: running, ended but unacknowledged, and the last ones that are done. Decides how to answer an assignment,
 * and does no I/O. {@code R} is the type of a running step. Pure; one thread.
 */
final class StepTable<R> {
    private static final int REMEMBERED = 1_024;

    private final Map<Step, R> running = new LinkedHashMap<>();
    private final Map<Step, List<AgentFrame>> unacknowledged = new LinkedHashMap<>();
    private final LruCache<Step, Boolean> done = new LruCache<>(REMEMBERED);
    private final LruCache<Step, Boolean> refused = new LruCache<>(REMEMBERED);
    private final LruCache<Step, Boolean> begun = new LruCache<>(REMEMBERED);
    private final LruCache<Step, Boolean> handedBack = new LruCache<>(REMEMBERED);

    /** How to answer an assignment. */
    sealed interface Decision {
        /** Start the step. Older attempts of the same work are killed first, without a report. */
        record Start(List<Step> replaced) implements Decision {}

        /** The step is already running. */
        record Runs() implements Decision {}

        /** The step has ended; its last frames are sent again. */
        record Ended(List<AgentFrame> words) implements Decision {}

        /** The step was handed back; the hand-back is sent again. */
        record GivenBack() implements Decision {}

        record Refuse(String reason) implements Decision {}
    }

    /**
     * Decides about an assignment. A rejection is final: the ledger may already have ended the attempt because of it, when a new leader
     * that does not know of it assigns the step again.
     */
    Decision assign(Step step, int most, boolean draining) {
        var decision = decide(step, most, draining);
        if (decision instanceof Decision.Refuse) {
            refused.put(step, true);
        }
        return decision;
    }

    private Decision decide(Step step, int most, boolean draining) {
        var words = unacknowledged.get(step);
        if (running.containsKey(step)) {
            return new Decision.Runs();
        } else if (words != null) {
            return new Decision.Ended(words);
        } else if (done.find(step).isPresent()) {
            return new Decision.Refuse("the step is done and its result was acknowledged");
        } else if (handedBack.find(step).isPresent()) {
            return new Decision.GivenBack();
        } else if (begun.find(step).isPresent()) {
            // A new leader may assign an attempt again that the previous leader has ended. An attempt is started only once.
            return new Decision.Refuse("the step was begun and discarded");
        } else if (refused.find(step).isPresent()) {
            return new Decision.Refuse("the step was refused before");
        } else if (draining) {
            return new Decision.Refuse("the agent is draining");
        }
        var others = running.keySet().stream().filter(known -> sameWork(known, step)).toList();
        if (others.stream().anyMatch(known -> newer(known, step))) {
            return new Decision.Refuse("a newer attempt of the same work runs here");
        } else if (running.size() - others.size() >= most) {
            return new Decision.Refuse("the agent is busy: " + running.size() + " of " + most + " steps run");
        }
        return new Decision.Start(others);
    }

    private static boolean sameWork(Step one, Step other) {
        return one.getTaskUid().equals(other.getTaskUid()) && one.getPath().equals(other.getPath());
    }

    private static boolean newer(Step one, Step other) {
        return one.getEpoch() != other.getEpoch()
                ? one.getEpoch() > other.getEpoch()
                : one.getAttempt() > other.getAttempt();
    }

    void started(Step step, R run) {
        running.put(step, run);
        begun.put(step, true);
    }

    /** Removes a running step without keeping a report; null when it is not running. */
    @Nullable
    R forget(Step step) {
        return running.remove(step);
    }

    /** A running step was stopped to be handed back; its last frames are kept as in {@link #ended}. */
    void handedBack(Step step, List<AgentFrame> words) {
        ended(step, words);
        handedBack.put(step, true);
    }

    /** Keeps the last frames of an ended step until they are acknowledged; the final one is the result or the hand-back. */
    void ended(Step step, List<AgentFrame> words) {
        running.remove(step);
        unacknowledged.put(step, List.copyOf(words));
    }

    /** The ledger has recorded the result or the hand-back, or does not need it. */
    void acknowledged(Step step) {
        if (unacknowledged.remove(step) != null && handedBack.find(step).isEmpty()) {
            done.put(step, true);
        }
    }

    /** Whether the attempt has begun here, or was refused. */
    boolean knows(Step step) {
        return running.containsKey(step) || unacknowledged.containsKey(step) || done(step)
                || begun.find(step).isPresent() || refused.find(step).isPresent();
    }

    /** How many running steps pass the test. */
    int count(Predicate<R> test) {
        return (int) running.values().stream().filter(test).count();
    }

    Optional<R> running(Step step) {
        return Optional.ofNullable(running.get(step));
    }

    /** The unacknowledged frames of an ended step; empty when there are none. */
    List<AgentFrame> words(Step step) {
        return unacknowledged.getOrDefault(step, List.of());
    }

    Map<Step, R> running() {
        return new LinkedHashMap<>(running);
    }

    /** The unacknowledged frames of all ended steps. */
    List<AgentFrame> unacknowledged() {
        return unacknowledged.values().stream().flatMap(List::stream).toList();
    }

    /** Whether the step's result was acknowledged; only the last {@value #REMEMBERED} steps are remembered. */
    boolean done(Step step) {
        return done.find(step).isPresent();
    }

    List<Step> keys() {
        return List.copyOf(running.keySet());
    }

    boolean idle() {
        return running.isEmpty();
    }
}
