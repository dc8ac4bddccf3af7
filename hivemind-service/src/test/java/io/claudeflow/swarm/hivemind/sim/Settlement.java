package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Conditions that must hold some time after the last fault. */
final class Settlement {
    /** Time by which everything must have settled: virtual milliseconds after healing. */
    static final int LONGEST = 600_000;
    /** More retries than any history uses. */
    static final int MANY = 1_000;
    private static final int LOOK = 5_000;

    private final Swarm swarm;

    Settlement(Swarm swarm) {
        this.swarm = swarm;
    }

    /** Ends all faults, lets time pass and checks. */
    void check() {
        heal();
        settle(this::restless);
        swarm.operator.unsuspend();
        settle(this::open);
        swarm.checker.ended().forEach(this::ended);
        swarm.voting.check(swarm.checker.decisions());
    }

    private void settle(Supplier<List<String>> look) {
        List<String> open = List.of("never looked");
        for (int passed = 0; passed < LONGEST && !open.isEmpty(); passed += LOOK) {
            swarm.time.run(LOOK);
            open = look.get();
        }
        if (!open.isEmpty()) {
            var left = swarm.checker.tasks().stream().filter(task -> !task.terminal()).toList();
            throw new Violation(LONGEST + " ms after the last trouble: " + String.join("; ", open) + "; " + left);
        }
    }

    private void ended(Task task) {
        resumed(task);
        var timeouts = task.spec().timeouts();
        var retries = task.spec().retries();
        Violation.unless(
                !timeouts.start().equals(Work.PATIENT)
                        || task.transitions().stream().noneMatch(seen -> seen.message().contains("did not begin")),
                "an assignment was not delivered", task);
        if (task.spec().strategy() == Strategy.CONSENSUS) {
            var decision = swarm.checker.decisions().about(task.uid());
            boolean agreed = decision != null && decision.outcome() != null
                    && decision.outcome().kind() == Decision.Outcome.Kind.SELECTED;
            Violation.unless(
                    swarm.witness.wasDeleted(task.uid())
                            || agreed == (task.outcome() != null && task.outcome().phase() == TaskPhase.COMPLETED),
                    "not as was decided: " + decision, task);
            return;
        }
        if (retries.limit() == MANY && timeouts.queue() == null && timeouts.deadline() == null
                && !swarm.witness.wasCancelled(task.uid())) {
            boolean completed = task.outcome() != null && task.outcome().phase() == TaskPhase.COMPLETED;
            if (!task.spec().workflow().none()) {
                Violation.unless(completed != Graphs.fails(task.spec().workflow()), "not as its graph says", task);
                return;
            }
            Violation.unless(
                    completed && swarm.witness.begun(task.uid()) > 0 && retries.onLost() == OnLost.RETRY,
                    "nothing speaks against its success", task);
        }
    }

    private void resumed(Task task) {
        task.steps().forEach(step -> {
            int seen = swarm.witness.checkpoints().resumed(task.uid(), step.path());
            Violation.unless(seen <= step.count().resumed(), seen + " attempts went on, more than are counted", task);
        });
    }

    /** Suspended tasks of which something still runs. */
    private List<String> restless() {
        var restless = new ArrayList<String>();
        for (var task : swarm.checker.tasks()) {
            if (task.suspended() && !task.terminal()) {
                note(restless, task.steps().stream().noneMatch(step -> step.phase().underWay()),
                        task.uid() + " is suspended, and held");
                note(restless, swarm.everyone().stream().noneMatch(agent -> agent.runs(task.uid())),
                        task.uid() + " is suspended, and runs");
            }
        }
        return restless;
    }

    private void heal() {
        for (var host : hosts()) {
            for (var other : hosts()) {
                swarm.network.heal(host, other);
            }
        }
        swarm.network.slow(0);
        swarm.network.duplicates(false);
        for (var replica : swarm.replicas) {
            ReplicaFaults.revive(replica);
            replica.host.resume();
            replica.clocks.wall(0);
            replica.full = false;
        }
        swarm.agents.forEach(agent -> agent.host.resume());
        swarm.nodes.forEach(Host::resume);
    }

    private List<Host> hosts() {
        var all = new ArrayList<>(List.of(swarm.operator.host, swarm.submitter.host));
        swarm.replicas.forEach(replica -> all.add(replica.host));
        swarm.agents.forEach(agent -> all.add(agent.host));
        swarm.clients.forEach(client -> all.add(client.host));
        all.addAll(swarm.nodes);
        return all;
    }

    /** The swarm's state, as each replica that leads reports it. */
    private List<SwarmState> states() {
        return swarm.replicas.stream()
                .map(replica -> replica.coordinator().role().handle(new HivemindCommand.ReadPresence()).result())
                .filter(HivemindReply.Presence.class::isInstance)
                .map(reply -> ((HivemindReply.Presence) reply).state())
                .toList();
    }

    /** Conditions that do not hold yet. */
    private List<String> open() {
        var open = new ArrayList<String>();
        var states = states();
        note(open, states.size() == 1, states.size() + " replicas lead");
        for (var state : states) {
            note(open, state.queued() == 0, state.queued() + " steps wait");
            note(open, state.running() == 0, state.running() + " steps are held");
            note(open, state.connectedByType().equals(Map.of("coder", swarm.agents.size())),
                    "connected are " + state.connectedByType());
        }
        swarm.witness.requested().forEach((uid, _) -> {
            boolean ended = swarm.checker.outcome(uid) != null;
            boolean deleted = swarm.witness.wasDeleted(uid);
            note(open, ended || deleted && !swarm.checker.knows(uid), uid + " has no end");
            // The end may be reported before the submission is answered, and then the submission is not repeated.
            note(open, deleted || swarm.witness.wasAcknowledged(uid) || swarm.witness.end(uid) != null,
                    uid + " is not acknowledged");
        });
        for (var client : swarm.clients) {
            note(open, client.unanswered().isEmpty(), "no end was told of " + client.unanswered());
            client.settleAll();
        }
        note(open, swarm.operator.unended().isEmpty(), "no end was written for " + swarm.operator.unended());
        for (var replica : swarm.replicas) {
            long kept = replica.image()
                    .tasks()
                    .stream()
                    .filter(task -> task.about().origin() == TaskOrigin.KUBERNETES || task.outcome() == null
                            || swarm.clients.stream().anyMatch(client -> task.uid().startsWith(client.session)))
                    .count();
            note(open, kept == 0, kept + " tasks stay in replica " + replica.ordinal);
        }
        note(open, swarm.checker.decisions().open().isEmpty(),
                "nothing is decided about " + swarm.checker.decisions().open());
        var image = swarm.replica(0).image();
        note(open, image.header().settings().equals(swarm.operator.settings()),
                "the arrangement is " + image.header().settings());
        note(open, image.agents().stream().noneMatch(Agent::lost), "agents are lost in the ledger");
        if (open.isEmpty()) {
            var first = Replica.bytes(swarm.replica(0).image());
            for (var replica : swarm.replicas) {
                note(open, Arrays.equals(first, Replica.bytes(replica.image())),
                        "replica " + replica.ordinal + " has another state than replica 0");
            }
        }
        return open;
    }

    private static void note(List<String> open, boolean holds, String otherwise) {
        if (!holds) {
            open.add(otherwise);
        }
    }
}
