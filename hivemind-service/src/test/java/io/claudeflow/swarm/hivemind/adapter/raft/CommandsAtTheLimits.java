package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.codec.EntryCodec;
import io.claudeflow.swarm.hivemind.leader.agents.BallotHandler;
import io.claudeflow.swarm.hivemind.leader.agents.StepReportHandler;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.rules.DecisionRules;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Commands that a new ledger accepts one after the other, with every count and text at its limit. A text without a limit of its own fills
 * its command up to the largest that the log takes. The seed chooses the characters, and the order and fate of steps and ballots.
 */
final class CommandsAtTheLimits {
    private static final String AGENT = "a";
    private static final String WIDEST = "€";
    private static final int WIDEST_BYTES = 3;
    private static final List<String> CHARACTERS = List.of("x", "\"", "\n", "é", WIDEST);

    private final List<LedgerCommand> commands = new ArrayList<>();
    private final Random random;
    private final long bytes;

    private CommandsAtTheLimits(long seed, long bytes) {
        random = new Random(seed);
        this.bytes = bytes;
    }

    /** @param bytes the steps of the task, and the ballots of the decision, each go on until they have more than so many */
    static List<LedgerCommand> of(long seed, long bytes) {
        var all = new CommandsAtTheLimits(seed, bytes);
        all.swarm();
        all.task();
        all.decision();
        all.registers();
        return all.commands;
    }

    private String text(int chars) {
        return CHARACTERS.get(random.nextInt(CHARACTERS.size())).repeat(chars);
    }

    /** Adds the largest command of that form; a few bytes are left for the lengths of nested messages, which grow with the text. */
    private void fill(Function<String, LedgerCommand> form) {
        int room = ProposalBatcher.MAX_COMMAND_BYTES - EntryCodec.command(form.apply("x")).size() - 16;
        commands.add(form.apply("x".repeat(Math.max(1, room))));
    }

    private void swarm() {
        fill(keys -> new LedgerCommand.UpdateTrust(new Trust("i", "a", "n", "s", "u", "j", keys)));
        fill(name -> new LedgerCommand.SetTopology(
                new SwarmSettings(Topology.MESH, List.of(name), new DecisionSettings(Map.of()), 1)));
        fill(label -> new LedgerCommand.DeclareAgents(List.of(new AgentDeclaration(AGENT, AGENT, "pod-a", "coder", 50,
                List.of(), List.of(), Map.of("label", label), Integer.MAX_VALUE, true, 1, null)), null));
    }

    private void task() {
        int runs = TaskLimits.RUNS;
        var item = "x".repeat(TaskLimits.ITEM_BYTES / runs);
        var subtask = Fixtures.subtask("each", "", List.of(), null, null, Collections.nCopies(runs, item), 0, true);
        var whole = TaskSpec.builder().script(WIDEST.repeat(TaskLimits.SPEC_CHARS)).build();
        var spec = whole.with(new Workflow(List.of(subtask), false));
        assertNull(TaskLimits.problem(spec));
        commands.add(Samples.submit("wide", TaskOrigin.KUBERNETES, spec));
        commands.add(Samples.submit("long", TaskOrigin.KUBERNETES, whole));
        fill(reason -> new LedgerCommand.Cancel("long", reason));
        var paths = new ArrayList<>(subtask.paths());
        Collections.shuffle(paths, random);
        long held = 0;
        for (int i = 0; i < runs && held <= bytes; i++) {
            held += step(new StepKey("wide", paths.get(i), 1));
        }
    }

    /** Runs a step to its checkpoint or to its end; returns how many bytes it has at least. */
    private int step(StepKey key) {
        var checkpoint = new byte[StepReportHandler.MAX_CHECKPOINT_BYTES];
        random.nextBytes(checkpoint);
        commands.add(new LedgerCommand.Assign(key, Samples.assignment(AGENT)));
        commands.add(new LedgerCommand.StepProgress(key, AGENT, 100, text(StepReportHandler.MAX_MESSAGE_CHARS), false));
        commands.add(new LedgerCommand.StepCheckpoint(key, AGENT, Long.MAX_VALUE, Blob.of(checkpoint)));
        if (random.nextBoolean()) {
            return checkpoint.length;
        }
        boolean fails = random.nextInt(8) == 0;
        commands.add(Fixtures.stepFinished(key, AGENT, fails ? Ending.FAILED : Ending.SUCCEEDED,
                fails ? Integer.MIN_VALUE : 0, text(AgentVariables.MAX_RESULT_BYTES), true, 1,
                text(StepReportHandler.MAX_MESSAGE_CHARS)));
        return fails ? 0 : AgentVariables.MAX_RESULT_BYTES;
    }

    private void decision() {
        var rules = VotingRules.of(new DecisionSettings(
                Map.of("mode", "ranked", "close", "deadline", "deadline", "1h", "ballots.revote", "true")));
        var voters = IntStream.range(0, VotingRules.MAX_VOTERS)
                .mapToObj(n -> new Voter("%036d".formatted(n), "%0253d".formatted(n), Voter.ONE, false, false))
                .toList();
        var options = IntStream.range(0, Question.MAX_OPTIONS)
                .mapToObj(n -> new Question.Option("option " + n, text(1_000)))
                .toList();
        fill(question -> new LedgerCommand.OpenDecision("d", "user", Question.of(question, options), rules, voters));
        var ranking = new ArrayList<>(IntStream.range(0, Question.MAX_OPTIONS).boxed().toList());
        var reason = WIDEST.repeat(BallotHandler.MAX_REASON_CHARS);
        for (int n = 0; n <= bytes / (BallotHandler.MAX_REASON_CHARS * WIDEST_BYTES); n++) {
            Collections.shuffle(ranking, random);
            commands.add(new LedgerCommand.CastBallot("d", voters.get(n / DecisionRules.MAX_BALLOTS).agentUid(),
                    ranking, "ballot " + n, reason, 0));
        }
    }

    private void registers() {
        for (int n = 0; n < Registers.MAX; n++) {
            commands.add(new LedgerCommand.WriteRegister(("%0" + Registers.MAX_NAME + "d").formatted(n), 0,
                    "x".repeat(Registers.MAX_VALUE_BYTES)));
        }
    }
}
