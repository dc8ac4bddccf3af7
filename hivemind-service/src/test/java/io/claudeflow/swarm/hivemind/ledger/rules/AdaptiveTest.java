package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.hivemind.ledger.rules.Samples.agent;
import static io.claudeflow.swarm.hivemind.ledger.rules.Samples.assignment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Strategy adaptive: the chosen strategies, and the hedging of stragglers. */
class AdaptiveTest {
    private static final Retries ONCE = new Retries(0, Duration.ofSeconds(1), Duration.ofSeconds(1), OnLost.RETRY);
    private static final DecisionSettings TWO = new DecisionSettings(Map.of("minBallots", "2"));

    private final TestLedger ledger = new TestLedger();
    private int tasks;

    @BeforeEach
    void agents() {
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(agent("a", 100), agent("b", 100)), Long.MAX_VALUE));
    }

    private static Subtask sub(String name, String... dependsOn) {
        return Fixtures.subtask(name, "run " + name, List.of(dependsOn), null, null, List.of(), 0, false);
    }

    private static Subtask items(int count) {
        return Fixtures.subtask("f", "run f", List.of(), null, null,
                IntStream.range(0, count).mapToObj(String::valueOf).toList(), 0, false);
    }

    private String submit(Retries retries, DecisionSettings consensus, Subtask... subtasks) {
        var uid = "t" + tasks++;
        var workflow = subtasks.length == 0 ? Workflow.NONE : new Workflow(Arrays.asList(subtasks), true);
        var spec = TaskSpec.builder()
                .script(subtasks.length == 0 ? "judge" : "")
                .retries(retries)
                .workflow(workflow)
                .strategy(Strategy.ADAPTIVE)
                .consensus(consensus)
                .build();
        ledger.apply(Samples.submit(uid, TaskOrigin.KUBERNETES, spec));
        return uid;
    }

    private ChosenStrategy chosen(String uid) {
        return Objects.requireNonNull(ledger.state(uid).chosen());
    }

    private Step step(String uid, String path) {
        return Objects.requireNonNull(ledger.task(uid).step(path));
    }

    private LedgerResult assign(String uid, String path, String agent) {
        return ledger.apply(
                new LedgerCommand.Assign(new StepKey(uid, path, step(uid, path).begun() + 1), assignment(agent)));
    }

    private void end(String uid, String path, String agent, Ending ending, long millis, String value) {
        ledger.apply(Fixtures.stepFinished(new StepKey(uid, path, step(uid, path).begun()), agent, ending, 0,
                value, false, millis, "", value));
    }

    private void run(String uid, String path, Ending ending, long millis) {
        assign(uid, path, "a");
        end(uid, path, "a", ending, millis, "");
    }

    @Test
    void aGraphIsParallelUnlessThatWouldBeInVain() {
        assertEquals(new ChosenStrategy(Strategy.PARALLEL, "its longest chain has 2 of its 3 subtasks"),
                chosen(submit(ONCE, DecisionSettings.NONE, sub("a"), sub("b"), sub("c", "b"))));
        assertEquals(Strategy.SEQUENTIAL,
                chosen(submit(ONCE, DecisionSettings.NONE, sub("a"), sub("b", "a"))).strategy());
        assertEquals(Strategy.PARALLEL, chosen(submit(ONCE, DecisionSettings.NONE, items(3))).strategy());
        for (int i = 0; i < 5; i++) {
            run(submit(ONCE, DecisionSettings.NONE, sub("b"), sub("x")), "sub/b",
                    i < 2 ? Ending.FAILED : Ending.SUCCEEDED, 9);
        }
        assertEquals(
                new ChosenStrategy(Strategy.SEQUENTIAL,
                        "subtask b has failed in 2 of its last 5 runs, which ends the rest"),
                chosen(submit(ONCE, DecisionSettings.NONE, sub("a"), sub("b"))));
    }

    @Test
    void severalAgentsDoItUntilTheyHaveAgreedOften() {
        assertEquals(Strategy.PARALLEL, chosen(submit(ONCE, DecisionSettings.NONE)).strategy(),
                "nobody has allowed more");
        for (int i = 0; i < 5; i++) {
            var uid = submit(ONCE, TWO);
            assertEquals(Strategy.CONSENSUS, chosen(uid).strategy());
            answer(uid, "yes", "yes");
        }
        for (int i = 0; i < 9; i++) {
            assertEquals(Strategy.PARALLEL, chosen(submit(ONCE, TWO)).strategy());
        }
        var checked = submit(ONCE, TWO);
        assertEquals("its agents agree, which every 10th time is checked", chosen(checked).reason());
        answer(checked, "yes", "no");
        assertEquals("its agents have agreed 0 times in a row, and 5 are asked for",
                chosen(submit(ONCE, TWO)).reason());
    }

    private void answer(String uid, String one, String other) {
        ledger.apply(new LedgerCommand.Elect(uid, VotingRules.of(TWO),
                List.of(new Voter("a", "a", Voter.ONE, false, false), new Voter("b", "b", Voter.ONE, false, false))));
        assign(uid, "candidate/0", "a");
        assign(uid, "candidate/1", "b");
        end(uid, "candidate/0", "a", Ending.SUCCEEDED, 5, one);
        end(uid, "candidate/1", "b", Ending.SUCCEEDED, 5, other);
        assertEquals(one.equals(other) ? TaskPhase.COMPLETED : TaskPhase.FAILED, ledger.task(uid).phase());
    }

    /** A task with 21 items: 20 have taken a second each, and the last one still runs. */
    private String straggling(Retries retries) {
        var uid = submit(retries, DecisionSettings.NONE, items(21), sub("beside"));
        for (int i = 0; i < 20; i++) {
            run(uid, "sub/f/" + i, Ending.SUCCEEDED, 1_000);
        }
        assign(uid, "sub/f/20", "a");
        ledger.apply(new LedgerCommand.StepStarted(new StepKey(uid, "sub/f/20", 1), "a"));
        return uid;
    }

    @Test
    void aStragglersWorkIsGivenToAnotherAgentToo() {
        var uid = straggling(ONCE);
        ledger.tick(1_999);
        assertEquals(StepPhase.BACKOFF, step(uid, "hedge/f/20").phase(), "twice the median has not passed");
        ledger.tick(1);
        assertEquals(StepPhase.WAITING, step(uid, "hedge/f/20").phase());
        assertInstanceOf(LedgerResult.Refused.class, assign(uid, "hedge/f/20", "a"), "it has it already");
        assertInstanceOf(LedgerResult.Done.class, assign(uid, "hedge/f/20", "b"));
        end(uid, "hedge/f/20", "b", Ending.SUCCEEDED, 1_000, "done");
        assertEquals("done", step(uid, "sub/f/20").resultOrEmpty());
        end(uid, "sub/f/20", "a", Ending.SUCCEEDED, 9_000, "late");
        assertEquals("done", step(uid, "sub/f/20").resultOrEmpty(), "the first result is the one");
    }

    @Test
    void whoBeganBeforeEnoughWasKnownIsAStragglerAsWell() {
        var uid = submit(ONCE, DecisionSettings.NONE, items(21), sub("beside"));
        assign(uid, "sub/f/20", "a");
        ledger.apply(new LedgerCommand.StepStarted(new StepKey(uid, "sub/f/20", 1), "a"));
        for (int i = 0; i < 20; i++) {
            assertNull(ledger.task(uid).step("hedge/f/20"));
            run(uid, "sub/f/" + i, Ending.SUCCEEDED, 100);
        }
        ledger.tick(1_000);
        assertEquals(StepPhase.WAITING, step(uid, "hedge/f/20").phase());
    }

    @Test
    void aHedgeEndsWithTheStragglerAndAloneMeansNothing() {
        var uid = straggling(ONCE);
        ledger.tick(2_000);
        assign(uid, "hedge/f/20", "b");
        end(uid, "hedge/f/20", "b", Ending.FAILED, 5, "");
        assertEquals(StepPhase.RUNNING, step(uid, "sub/f/20").phase());
        var other = straggling(ONCE);
        ledger.tick(2_000);
        assign(other, "hedge/f/20", "b");
        end(other, "sub/f/20", "a", Ending.SUCCEEDED, 2_500, "mine");
        assertEquals(Step.End.Kind.CANCELLED, Objects.requireNonNull(step(other, "hedge/f/20").end()).kind());
    }

    @Test
    void whatMustNotRunTwiceHasNoHedge() {
        var never = new Retries(0, Duration.ofSeconds(1), Duration.ofSeconds(1), OnLost.NEVER);
        assertNull(ledger.task(straggling(never)).step("hedge/f/20"));
    }
}
