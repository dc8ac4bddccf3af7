package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Resume;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Creates the tasks of a swarm. */
final class Work {
    /** A start timeout that no history reaches. */
    static final Duration PATIENT = Duration.ofSeconds(60);

    private static final Resume RESUME = new Resume(true, null, List.of());

    private Work() {}

    /** A ledger that knows the run times of graphs' subtasks, so that stragglers are recognised from the beginning. */
    static LedgerImage begun() {
        var empty = LedgerImage.empty(Swarm.EPOCH);
        var known = new RunHistory(Sha256.hex(Graphs.PART), Collections.nCopies(30, 100), 0, 0);
        return new LedgerImage(empty.header(), empty.agents(), empty.tasks(), empty.tombstones(), empty.clients(),
                empty.decisions(), List.of(known), empty.registers(), LlmImage.NONE);
    }

    static boolean apply(Swarm swarm) {
        swarm.operator.apply("k" + swarm.witness.requested().size(),
                spec(swarm.time, place(swarm.time), flow(swarm.time)));
        return true;
    }

    static boolean submit(Swarm swarm) {
        swarm.submitter.submit("c" + swarm.witness.requested().size(),
                spec(swarm.time, StepPlace.AGENT, Workflow.NONE));
        return true;
    }

    static boolean submitAtDoor(Swarm swarm) {
        swarm.time.any(swarm.clients).submit(spec(swarm.time, StepPlace.AGENT, Workflow.NONE));
        return true;
    }

    private static StepPlace place(Timeline time) {
        return time.oneIn(6) ? StepPlace.JOB : time.oneIn(10) ? StepPlace.FOREIGN_JOB : StepPlace.AGENT;
    }

    private static Workflow flow(Timeline time) {
        return time.oneIn(8) ? Graphs.any(time) : Workflow.NONE;
    }

    private static TaskSpec spec(Timeline time, StepPlace place, Workflow workflow) {
        boolean never = time.oneIn(5);
        int limit = never ? 0 : time.oneIn(4) ? time.below(3) : Settlement.MANY;
        var retries = new Retries(limit, Duration.ofMillis(50), Duration.ofSeconds(1),
                never ? OnLost.NEVER : OnLost.RETRY);
        // Mostly no timeout, so that a step which its agent has forgotten stays forever, and the bug shows.
        var timeout = time.oneIn(6) ? Duration.ofMillis(time.between(500, 4_000)) : null;
        var queue = time.oneIn(4) ? Duration.ofMillis(time.between(20, 6_000)) : null;
        var matching = new Matching(time.oneIn(3) ? "coder" : null, List.of(), List.of(), Map.of());
        // The start of a step reaches the ledger a quarter of a second later; a pod needs longer.
        int least = place.job() ? 10_000 : 500;
        var start = time.oneIn(6) ? Duration.ofMillis(time.between(least, least + 3_000)) : PATIENT;
        var deadline = time.oneIn(8) ? Duration.ofSeconds(time.between(2, 40)) : null;
        var timeouts = new Timeouts(timeout, queue, start, null, deadline, Duration.ofSeconds(1));
        var script = !workflow.none() && time.oneIn(2) ? "" : "echo hi";
        var strategy = time.oneIn(workflow.none() ? 12 : 2)
                ? Strategy.ADAPTIVE
                : !workflow.none() && time.oneIn(3)
                        ? Strategy.SEQUENTIAL
                        : workflow.none() && place == StepPlace.AGENT && time.oneIn(10)
                                ? Strategy.CONSENSUS
                                : Strategy.PARALLEL;
        return TaskSpec.builder()
                .script(script)
                .priority(time.below(101))
                .matching(matching)
                .timeouts(timeouts)
                .retries(retries)
                .resume(time.oneIn(2) ? RESUME : Resume.NEVER)
                .place(place)
                .workflow(workflow)
                .strategy(strategy)
                .consensus(strategy == Strategy.ADAPTIVE && time.oneIn(2)
                        ? new DecisionSettings(Map.of("minBallots", "1"))
                        : DecisionSettings.NONE)
                .build();
    }

    /** One replica writes a snapshot and drops most of the log before it. */
    static boolean snapshot(Swarm swarm) {
        var running = swarm.replicas.stream().filter(one -> one.host.up() && !one.host.paused()).toList();
        if (running.isEmpty()) {
            return false;
        }
        swarm.time.any(running).snapshot(swarm.time.oneIn(3) ? 50 : 0);
        return true;
    }
}
