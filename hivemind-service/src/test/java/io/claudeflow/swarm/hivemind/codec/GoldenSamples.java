package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.client.ClientSession;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.DecisionsImage;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.RetryBudget;
import io.claudeflow.swarm.hivemind.ledger.task.RunHistory;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks.Ack;
import io.claudeflow.swarm.mesh.hivemind.JobPhase;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Resume;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskTransition;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Tally;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of the golden files. Samples of an older level have only what that level knew, and defaults for the rest. */
final class GoldenSamples {
    private static final StepKey STEP = new StepKey("task-1", "sub/a", 3);
    private static final Trust TRUST = trust("", "");
    private static final AgentDeclaration AGENT = agent(null);
    private static final Assignment ASSIGNMENT = new Assignment("agent-1", "c-coder-0", "pod-1", "session-1");
    private static final TaskSpec SPEC = spec(null, null, Resume.NEVER, StepPlace.AGENT, Workflow.NONE);
    private static final TaskSpec BARE = TaskSpec.builder()
            .priority(0)
            .timeouts(new Timeouts(null, null, Duration.ofSeconds(60), null, null, Duration.ZERO))
            .build();
    private static final Workflow FLOW = new Workflow(
            List.of(Fixtures.subtask("a", "echo a", List.of(), null, null, List.of("x", "y"), 1, true),
                    Fixtures.subtask("b", "echo b", List.of("a"), "coder", "true", List.of(), 0, false)),
            false);
    private static final Task.About ABOUT = about("", SPEC);

    private GoldenSamples() {}

    private static Trust trust(String userAccount, String jobAccount) {
        return new Trust("https://issuer", "aud", "ns", "sa", userAccount, jobAccount, "{\"keys\":[]}");
    }

    private static AgentDeclaration agent(@Nullable StepKey job) {
        return new AgentDeclaration("agent-1", "c-coder-0", "pod-1", "coder", 7, List.of("search", "write"),
                List.of("java"), Map.of("zone", "a", "disk", "ssd"), 2, true, 9, job);
    }

    private static TaskSpec spec(@Nullable Duration heartbeat, @Nullable Duration deadline, Resume resume,
            StepPlace place, Workflow workflow) {
        return TaskSpec.builder()
                .script("echo hi")
                .parameters(Map.of("b", "2", "a", "1"))
                .environment(Map.of("E", "e"))
                .priority(60)
                .matching(new Matching("coder", List.of("search"), List.of("java"), Map.of("name", "coder-0")))
                .timeouts(new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(1), Duration.ofSeconds(60), heartbeat,
                        deadline, Duration.ofSeconds(5)))
                .retries(new Retries(2, Duration.ofSeconds(1), Duration.ofMinutes(1), OnLost.NEVER))
                .resume(resume)
                .place(place)
                .workflow(workflow)
                .build();
    }

    private static Task.About about(String submitter, TaskSpec spec) {
        return new Task.About("task-1", TaskOrigin.KUBERNETES, "ns", "name", submitter, 4, spec, "00-x");
    }

    static LedgerEntry entry1() {
        return new LedgerEntry(1, 6, 1_000, 2_000, -3, commands1());
    }

    private static List<LedgerCommand> commands1() {
        var commands = new ArrayList<LedgerCommand>(List.of(new LedgerCommand.Lead(3, 1, 5_000),
                new LedgerCommand.UpdateTrust(TRUST), new LedgerCommand.DeclareAgents(List.of(AGENT), Long.MAX_VALUE),
                new LedgerCommand.RemoveAgents(List.of("pod-1"), "deleted"),
                new LedgerCommand.Submit(ABOUT, ASSIGNMENT),
                new LedgerCommand.Submit(new Task.About("t", TaskOrigin.CLIENT, "", "", "", 0, BARE, ""), null),
                new LedgerCommand.Assign(STEP, ASSIGNMENT), new LedgerCommand.StepStarted(STEP, "agent-1"),
                new LedgerCommand.StepProgress(STEP, "agent-1", 50, "half", false),
                new LedgerCommand.StepProgress(STEP, "agent-1", null, "", false),
                new LedgerCommand.StepCheckpoint(STEP, "agent-1", 5, Blob.of(new byte[]{1, 2})),
                new LedgerCommand.RejectStep(STEP, "agent-1", "busy"),
                new LedgerCommand.HandBackStep(STEP, "agent-1", Blob.of(new byte[]{3})),
                new LedgerCommand.HandBackStep(STEP, "agent-1", null), new LedgerCommand.LoseAgent("agent-1", "silent"),
                new LedgerCommand.RestartAgent("agent-1", "session-2", List.of(STEP)),
                new LedgerCommand.Cancel("task-1", "no"), new LedgerCommand.Sweep(Set.of("b", "a"), Long.MAX_VALUE),
                new LedgerCommand.Ack(List.of(new Ack("task-1", 8))), new LedgerCommand.BeginDrain(30_000, "deleted"),
                new LedgerCommand.Tick()));
        for (var ending : EnumSet.range(LedgerCommand.Ending.SUCCEEDED, LedgerCommand.Ending.NOT_STARTED)) {
            commands.add(Fixtures.stepFinished(STEP, "agent-1", ending, 2, "out", true, 12, "said"));
        }
        return commands;
    }

    static LedgerEntry entry2() {
        var commands = new ArrayList<>(commands1());
        commands.add(new LedgerCommand.DeclareAgents(List.of(agent(STEP)), null));
        commands.add(new LedgerCommand.DeclareAgents(List.of(AGENT), 41L));
        commands.add(new LedgerCommand.Sweep(Set.of("a"), 42));
        for (var place : StepPlace.values()) {
            commands.add(new LedgerCommand.Submit(about("somebody", spec2(place)), null));
        }
        commands.add(new LedgerCommand.UpdateTrust(trust("user", "job")));
        commands.add(new LedgerCommand.Update("task-1", 5, true, 70));
        commands.add(new LedgerCommand.Settle("7c9e6679-7425-40de-944b-e07fc1f90ae7", "user", 9));
        for (var phase : JobPhase.values()) {
            commands.add(new LedgerCommand.JobReport(STEP, phase, 137, "OOMKilled", "killed"));
        }
        commands.add(new LedgerCommand.JobReport(STEP, JobPhase.GONE, null, null, ""));
        for (var decision : LedgerCommand.DecideSubtask.Decision.values()) {
            commands.add(new LedgerCommand.DecideSubtask("task-1", "b", decision, "why"));
        }
        commands.add(new LedgerCommand.SetMembership(new Membership(5, 7)));
        commands.add(new LedgerCommand.SetTopology(RING));
        commands.add(new LedgerCommand.RegainAgent("agent-1"));
        for (var kind : Question.Kind.values()) {
            commands.add(new LedgerCommand.OpenDecision("d-1", "user", question(kind), RULES, VOTERS));
        }
        commands.add(new LedgerCommand.Elect("task-1", RULES, VOTERS));
        commands.add(
                Fixtures.stepFinished(STEP, "agent-1", LedgerCommand.Ending.SUCCEEDED, 0, "out", false, 12,
                        "said", "digest"));
        for (var strategy : Strategy.values()) {
            commands.add(new LedgerCommand.Submit(
                    about("somebody",
                            TaskSpec.builder().priority(0).strategy(strategy).consensus(RULES.settings()).build()),
                    null));
        }
        commands.add(new LedgerCommand.CastBallot("d-1", "agent-1", List.of(1, 0), "b-1", "because", 4));
        for (var act : LedgerCommand.ActOnDecision.Act.values()) {
            commands.add(new LedgerCommand.ActOnDecision("d-1", act, "why", 60_000));
        }
        return new LedgerEntry(2, 6, 1_000, 2_000, -3, commands);
    }

    static LedgerEntry entry3() {
        var commands = new ArrayList<>(entry2().commands());
        commands.add(new LedgerCommand.WriteRegister("memory.leader", 4, "pod-1"));
        commands.add(new LedgerCommand.Update("task-1", 6, false, 70, spec2(StepPlace.AGENT), null));
        return new LedgerEntry(3, 6, 1_000, 2_000, -3, commands);
    }

    static LedgerEntry entry2WithModel() {
        return new LedgerEntry(2, 6, 1_000, 2_000, -3,
                List.of(new LedgerCommand.Assign(STEP, ASSIGNMENT.placedBy("costs/7"))));
    }

    private static TaskSpec spec2(StepPlace place) {
        return spec(Duration.ofSeconds(9), Duration.ofHours(1),
                new Resume(true, Duration.ofSeconds(5), List.of("/checkpoint", "/more")), place, FLOW);
    }

    private static final VotingRules RULES = VotingRules.of(
            new DecisionSettings(Map.of("mode", "ranked", "threshold", "0.66", "weights.types.coder", "2")));
    private static final List<Voter> VOTERS = List.of(new Voter("agent-1", "c-coder-0", 2_000_000, true, false),
            new Voter("agent-2", "c-coder-1", 1, false, true));

    private static Question question(Question.Kind kind) {
        return new Question("which?", kind, List.of(new Question.Option("a", "first"), new Question.Option("b", "")));
    }

    private static DecisionsImage decisions() {
        var decisions = new ArrayList<Decision>();
        var about = new Decision.About("d-1", "user", "task-1", question(Question.Kind.OPTIONS),
                Instant.ofEpochMilli(3));
        var round = new Decision.Round(2, List.of(0, 1), 77, true);
        var ballots = List.of(new Ballot(1, "agent-1", List.of(1, 0), "b-1", "because", 1, "h"));
        for (var state : Decision.State.values()) {
            decisions.add(new Decision(about, RULES, state, round, VOTERS, ballots, List.of(), null, 9));
        }
        for (var kind : Decision.Outcome.Kind.values()) {
            var tallies = Stream.of(Tally.Result.values())
                    .filter(result -> result.name().equals(kind.name()))
                    .map(result -> new Tally(1, 2, 1, 0, 1, 3, 2, 2, List.of(0L, 2L), 1, result, 1, "Tie"))
                    .toList();
            decisions.add(new Decision(about, RULES, Decision.State.CLOSED,
                    new Decision.Round(1, List.of(1), Long.MAX_VALUE, false), VOTERS, List.of(), tallies,
                    new Decision.Outcome(kind, kind == Decision.Outcome.Kind.SELECTED ? 1 : null, "why",
                            Instant.ofEpochMilli(8), 7),
                    9));
        }
        return new DecisionsImage(new Queen("agent-1", 4), decisions, Map.of("majority/Approved", 3L));
    }

    private static final SwarmSettings RING = new SwarmSettings(Topology.RING, List.of("planner", "executor"), 8);

    static LedgerImage image1() {
        var tasks = new ArrayList<Task>();
        var birth = new Task.Birth(3, Instant.ofEpochMilli(4), 0, Step.NEVER, null);
        var saved = new Step.Checkpoint(2, Blob.of(new byte[]{9}), Instant.EPOCH);
        for (var phase : List.of(StepPhase.WAITING, StepPhase.BACKOFF, StepPhase.ASSIGNED, StepPhase.RUNNING,
                StepPhase.CANCELLING, StepPhase.FINISHED)) {
            tasks.add(open(ABOUT, birth, phase, 0, new Step.Work(saved, Step.NEVER, 0, List.of(), null, null), false,
                    new Task.TerminationRequest(Task.TerminationRequest.Kind.FORGET, "why")));
        }
        tasks.addAll(ended(birth));
        return image(new Agent(AGENT, 4, 0, false), tasks, RetryBudget.FULL, TRUST, TaskOrigin.KUBERNETES, List.of(),
                null,
                SwarmSettings.NONE, TaskTotals.NONE, DecisionsImage.NONE, List.of());
    }

    static LedgerImage image2() {
        var tasks = new ArrayList<Task>();
        var birth = new Task.Birth(3, Instant.ofEpochMilli(4), 5, 600, null);
        var about = about("somebody", spec2(StepPlace.JOB));
        var saved = new Step.Checkpoint(2, Blob.of(new byte[]{9}), Instant.ofEpochMilli(77));
        for (var phase : EnumSet.allOf(StepPhase.class)) {
            tasks.add(open(about, birth, phase, 2, new Step.Work(saved, 55, 44, List.of(), null, null), true, null));
        }
        for (var kind : EnumSet.complementOf(EnumSet.of(Task.TerminationRequest.Kind.RESTORED))) {
            tasks.add(open(about, birth, StepPhase.CANCELLING, 1,
                    new Step.Work(null, Step.NEVER, 3, List.of(), null, null),
                    false,
                    new Task.TerminationRequest(kind, "why")));
        }
        for (var kind : Step.End.Kind.values()) {
            var step = new Step("sub/b", StepPhase.FINISHED, new Step.Count(1, 1, 0, 0, false), Step.NEVER, ASSIGNMENT,
                    null,
                    new Step.Work(null, Step.NEVER, 0, List.of(), null, null), Instant.ofEpochMilli(5), 0,
                    new Step.End(kind, kind == Step.End.Kind.COMPLETED ? "42" : null, true, "said"), null, null);
            tasks.add(new Task(about, birth, 7, List.of(step), false, null, null, List.of()));
        }
        tasks.addAll(ended(birth));
        tasks.addAll(ended(new Task.Birth(3, Instant.ofEpochMilli(4), 5, 600, "why")));
        return image(new Agent(agent(STEP), 4, 11, true), tasks, new RetryBudget(1_234, 99), trust("user", "job"),
                TaskOrigin.CLIENT,
                List.of(new ClientSession("7c9e6679-7425-40de-944b-e07fc1f90ae7", "user", 9, 950)),
                new Membership(3, 6), RING, new TaskTotals(3, 2, 1, LongStream.rangeClosed(1, 18).boxed().toList(), 77),
                decisions(), List.of(new RunHistory("d", List.of(-1, 250), 3, 2)));
    }

    static LedgerImage image3() {
        var image = image2();
        return new LedgerImage(image.header(), image.agents(), image.tasks(), image.tombstones(), image.clients(),
                image.decisions(), image.histories(), List.of(new Register("memory.leader", "pod-1", 5)),
                LlmImage.NONE);
    }

    private static Task open(Task.About about, Task.Birth birth, StepPhase phase, int resumed, Step.Work work,
            boolean suspended, Task.@Nullable TerminationRequest termination) {
        var step = new Step("", phase, new Step.Count(3, 2, 1, resumed, false), 99, ASSIGNMENT,
                new Step.Progress(40, "on"),
                work, Instant.ofEpochMilli(5), 1, null, null, null);
        return new Task(about, birth, 7, List.of(step), suspended, termination, null,
                List.of(new TaskTransition(7, Instant.ofEpochMilli(6), "Started", "c-coder-0", 1, "runs")));
    }

    private static List<Task> ended(Task.Birth birth) {
        var bare = new Step("", StepPhase.FINISHED, new Step.Count(0, 0, 0, 0, false), Step.NEVER, null, null,
                new Step.Work(null, Step.NEVER, 0, List.of(), null, null), null, null, null, null, null);
        var tasks = new ArrayList<Task>();
        for (var phase : List.of(TaskPhase.COMPLETED, TaskPhase.FAILED, TaskPhase.CANCELLED)) {
            tasks.add(new Task(ABOUT, birth, 7, List.of(bare), false, null,
                    new Outcome(phase, phase == TaskPhase.COMPLETED ? "42" : null, false,
                            phase == TaskPhase.FAILED ? "ExitCode" : null, "sentence", Instant.ofEpochMilli(8), 9),
                    List.of(new TaskTransition(7, Instant.ofEpochMilli(6), "Submitted", null, 0, ""))));
        }
        return tasks;
    }

    private static LedgerImage image(Agent agent, List<Task> tasks, RetryBudget retries, Trust trust,
            TaskOrigin gone, List<ClientSession> clients, @Nullable Membership membership,
            SwarmSettings settings, TaskTotals totals, DecisionsImage decisions, List<RunHistory> histories) {
        return new LedgerImage(
                new LedgerImage.Header(6, 50, 1_000, 2, 5, 5_000, retries, trust, new Drain(77, "deleted", false),
                        membership, settings, totals),
                List.of(agent), tasks, List.of(new Tombstone("gone", 12, 900, gone)), clients, decisions, histories,
                List.of(), LlmImage.NONE);
    }
}
