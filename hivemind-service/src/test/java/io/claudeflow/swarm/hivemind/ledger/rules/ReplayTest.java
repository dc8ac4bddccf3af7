package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Replicas of two releases apply the same log during an update, so a log without newer features must lead through the same states in both.
 * The digests were recorded by running this class with the ledger of feature level 3.
 */
class ReplayTest {
    private static final String RECORDED = "df629426b28338984f45fa4669500aefb28f74bd1d12ee2b6c17a00fb51d3dbb";
    private static final String RECORDED_VOTES = "254faeaa9931237b837dec814730a584b7ba6a9598231589b2399dbffe983e01";
    private static final int SEEDS = 20;
    private static final int COMMANDS = 400;
    private static final List<String> AGENTS = List.of("a", "b", "c");

    @Test
    void randomGraphsPassThroughTheRecordedStates() {
        var digest = "";
        for (int seed = 0; seed < SEEDS; seed++) {
            digest = Sha256.hex(digest + run(new Random(seed)));
        }
        assertEquals(RECORDED, digest);
    }

    @Test
    void randomVotesPassThroughTheRecordedStates() {
        var digest = "";
        for (int seed = 0; seed < SEEDS; seed++) {
            digest = Sha256.hex(digest + vote(new Random(seed)));
        }
        assertEquals(RECORDED_VOTES, digest);
    }

    private static long vote(Random random) {
        var ledger = new TestLedger();
        var voters = IntStream.range(0, random.nextInt(3, 70))
                .mapToObj(n -> new Voter("v" + n, "v" + n, Voter.ONE * random.nextInt(1, 4), n == 0, false))
                .toList();
        var mode = List.of("majority", "weighted", "ranked").get(random.nextInt(3));
        var rules = VotingRules.of(VotingRules.edition(new DecisionSettings(random.nextBoolean()
                ? Map.of("mode", mode, "rounds", "3", "deadline", "3s")
                : Map.of("mode", mode, "rounds", "3", "deadline", "3s", "close", "deadline", "ballots.revote",
                        "true"))));
        var options = Stream.of("x", "y", "z").map(name -> new Question.Option(name, "")).toList();
        ledger.apply(
                new LedgerCommand.DeclareAgents(voters.stream().map(one -> Samples.agent(one.agentUid(), 1)).toList(),
                        null),
                new LedgerCommand.OpenDecision("d", "", Question.of("Which?", options), rules, voters));
        long hash = 0;
        for (int n = 0; n < COMMANDS; n++) {
            var agent = "v" + random.nextInt(voters.size() + 1);
            var ranking = random.ints(random.nextInt(mode.equals("ranked") ? 4 : 2), 0, 3).boxed().toList();
            var result = ledger.after(20, switch (random.nextInt(12)) {
                case 0 -> new LedgerCommand.LoseAgent(agent, "silent");
                case 1 -> new LedgerCommand.RegainAgent(agent);
                default -> new LedgerCommand.CastBallot("d", agent, ranking, "b" + random.nextInt(9), "", 0);
            });
            var after = ledger.image().decisions().decisions().getFirst();
            hash = 31 * hash + List.of(result, after.state(), after.round(), after.tally(), after.tallies(),
                    String.valueOf(after.outcome())).toString().hashCode();
        }
        return hash;
    }

    private static long run(Random random) {
        var ledger = new TestLedger();
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000), new LedgerCommand.DeclareAgents(
                AGENTS.stream().map(uid -> Samples.agent(uid, 3)).toList(), Long.MAX_VALUE));
        long hash = 0;
        var uid = "";
        for (int n = 0; n < COMMANDS; n++) {
            var task = ledger.find(uid);
            uid = task == null || task.terminal() ? "t" + n : uid;
            var command = task == null || task.terminal()
                    ? Samples.submit(uid, TaskOrigin.KUBERNETES, spec(random))
                    : command(random, task);
            var applied = ledger.entryAfter(random.nextInt(random.nextInt(10) == 0 ? 2_000 : 20), command);
            var after = ledger.task(uid);
            hash = 31 * hash + List.of(applied.results(), applied.seq(), applied.nextDeadline(), after.steps(),
                    after.transitions(), String.valueOf(after.outcome()), String.valueOf(after.termination()),
                    TaskStates.of(after, null).subtasks(), TaskStates.of(after, null).attempts(),
                    String.valueOf(TaskStates.of(after, null).progressMessage()),
                    String.valueOf(TaskStates.of(after, null).startedAt()))
                    .toString()
                    .replace(", output=null", "")
                    .replace(", fresh=false", "")
                    .replace(", ticket=0", "")
                    .replace(", failedPatches=[], proofVote=null, bestRound=null", "")
                    .replace(", chosen=false, reason=null", "")
                    // The recorded release did not show the last attempt of a step.
                    .replaceAll(", last=(null|LastAttempt\\[[^]]*])", "")
                    .hashCode();
        }
        return hash;
    }

    private static TaskSpec spec(Random random) {
        var subtasks = new ArrayList<Subtask>();
        for (int n = random.nextInt(5); n >= 0; n--) {
            var needed = subtasks.stream().filter(_ -> random.nextBoolean()).map(Subtask::name).toList();
            var subtask = Fixtures.subtask("s" + n, "x", needed, null, random.nextInt(4) == 0 ? "maybe" : null,
                    List.of(),
                    random.nextInt(4), random.nextInt(3) == 0);
            subtasks.add(random.nextBoolean() ? subtask.each(Collections.nCopies(random.nextInt(12), "i")) : subtask);
        }
        Collections.shuffle(subtasks, random);
        var strategies = List.of(Strategy.PARALLEL, Strategy.SEQUENTIAL, Strategy.ADAPTIVE, Strategy.ADAPTIVE);
        var retries = new Retries(random.nextInt(2), Duration.ofMillis(50), Duration.ofSeconds(1), OnLost.RETRY);
        return Samples.spec(Duration.ofSeconds(10), random.nextInt(5) == 0 ? Duration.ofSeconds(5) : null, retries)
                .toBuilder()
                .script(random.nextBoolean() ? "" : "sum")
                .workflow(new Workflow(subtasks, random.nextBoolean()))
                .strategy(strategies.get(random.nextInt(strategies.size())))
                .build();
    }

    private static LedgerCommand command(Random random, Task task) {
        var agent = AGENTS.get(random.nextInt(AGENTS.size()));
        int rare = random.nextInt(300);
        if (rare == 0) {
            return new LedgerCommand.Cancel(task.uid(), "no longer needed");
        }
        if (rare < 4) {
            return new LedgerCommand.LoseAgent(agent, "silent");
        }
        if (rare < (task.suspended() ? 60 : 10)) {
            return new LedgerCommand.Update(task.uid(), task.about().generation() + 1, !task.suspended(), 50,
                    random.nextBoolean() ? spec(random) : null, null);
        }
        var open = task.steps()
                .stream()
                .filter(step -> step.phase().held() || step.phase() == StepPhase.WAITING
                        || step.phase() == StepPhase.DECIDING)
                .toList();
        return open.isEmpty()
                ? new LedgerCommand.Tick()
                : command(random, task, open.get(random.nextInt(open.size())), agent);
    }

    private static LedgerCommand command(Random random, Task task, Step step, String agent) {
        var key = task.key(step);
        var holder = step.holder();
        if (step.phase() == StepPhase.DECIDING) {
            var decision = LedgerCommand.DecideSubtask.Decision.values()[Math.max(0, random.nextInt(6) - 3)];
            return new LedgerCommand.DecideSubtask(task.uid(), step.path().split("/", -1)[1], decision, "decided");
        }
        if (holder == null) {
            return new LedgerCommand.Assign(key, Samples.assignment(agent));
        }
        var by = holder.agentUid();
        return switch (random.nextInt(20)) {
            case 0 -> Fixtures.stepFinished(key, by, LedgerCommand.Ending.FAILED, 1, "bad", false, 5, "");
            case 1 -> new LedgerCommand.StepCheckpoint(key, by, step.begun(), Blob.of(new byte[3]));
            case 2 -> new LedgerCommand.HandBackStep(key, by, null);
            case 3, 4, 5, 6, 7, 8, 9, 10 -> new LedgerCommand.StepStarted(key, by);
            default -> Fixtures.stepFinished(key, by, LedgerCommand.Ending.SUCCEEDED, 0,
                    "r".repeat(random.nextInt(40) == 0 ? 65_000 : 2), false, 5, "");
        };
    }
}
