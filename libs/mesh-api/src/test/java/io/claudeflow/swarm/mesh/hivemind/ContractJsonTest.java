package io.claudeflow.swarm.mesh.hivemind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All commands and replies can be serialised to JSON and back. */
class ContractJsonTest {
    private static final TaskSpec SPEC = TaskSpec.builder()
            .script("echo hi")
            .parameters(Map.of("a", "1"))
            .matching(new Matching(null, List.of("search"), List.of(), Map.of("name", "x")))
            .timeouts(new Timeouts(Duration.ofMinutes(5), null, Duration.ofSeconds(60), null, Duration.ofHours(1),
                    Duration.ofSeconds(30)))
            .resume(new Resume(true, Duration.ofSeconds(5), List.of("/checkpoint")))
            .place(StepPlace.JOB)
            .workflow(new Workflow(
                    List.of(new Subtask("a", "echo", List.of("b"), "coder", "true", List.of("x"), 2, true, null, null,
                            null, false)),
                    false))
            .build();
    private static final StepKey STEP = new StepKey("t", "", 2);

    @Test
    void commands() throws Exception {
        var agent = new AgentDeclaration("u", "a-0", "p", "coder", 1, List.of("x"), List.of(), Map.of(), 2, true, 7,
                STEP);
        var commands = List.<HivemindCommand>of(new HivemindCommand.TrustUpdate("iss", "aud", "ns", "sa", "user", "job",
                "{}"),
                new HivemindCommand.DeclareAgents(List.of(agent), Long.MAX_VALUE),
                new HivemindCommand.RemoveAgents(List.of("p"), "deleted"),
                new HivemindCommand.SubmitTask("t", TaskOrigin.KUBERNETES, "ns", "n", "somebody", 1, SPEC, "00-…", ""),
                new HivemindCommand.UpdateTask("t", 3, true, 70, null, null),
                new HivemindCommand.JobReport(STEP, "p", JobPhase.FAILED, 137, "OOMKilled", "killed"),
                new HivemindCommand.CancelTask("t", "deleted"),
                new HivemindCommand.RerunTask("t", 2, true, Map.of("known", "g"),
                        new TaskBudget(null, null, BigDecimal.TEN), Map.of("task", "true"), List.of("a.pdf")),
                new HivemindCommand.TailTasks(3, 100, Duration.ofSeconds(10)),
                new HivemindCommand.ReadPlacement("t"), new HivemindCommand.CheckHolder("t", "a"),
                new HivemindCommand.CheckLogWriter("t", "a"),
                new HivemindCommand.ReadArtifacts("t", Set.of("a")),
                new HivemindCommand.FindTasks(Set.of("t")), new HivemindCommand.FindUploadsInUse(Set.of("sha256:0f")),
                new HivemindCommand.ReadRuns("t", 3, true),
                new HivemindCommand.AckTasks(List.of(new HivemindCommand.AckTasks.Ack("t", 9))),
                new HivemindCommand.DrainSwarm(Duration.ofSeconds(30), "deleted"),
                new HivemindCommand.SetMembership(3, 7),
                new HivemindCommand.SetTopology(Topology.RING, List.of("planner", "executor"), DecisionSettings.NONE, 7,
                        SwarmModels.NONE),
                new HivemindCommand.ProposeDecision("d", "me", "?", DecisionSettings.NONE),
                new HivemindCommand.ReadDecision("d", Duration.ofSeconds(3)),
                new HivemindCommand.ReadPresence(),
                new HivemindCommand.CordonAgents(Set.of("u"), Duration.ofSeconds(30)),
                new HivemindCommand.ReadDurations(), new HivemindCommand.ReadEvidence("t"),
                new HivemindCommand.ExchangeCalls(1, 2, new SwarmBudget(9L, Duration.ofDays(1), 50),
                        new ModelCalls.Summary(List.of(), List.of(new ModelCalls.Recent("p", 3, 4))),
                        List.of(new ModelCalls.Request(1, STEP, "a-0", "p", 0, Duration.ZERO, 0, 0,
                                new CallQuote("m", BigDecimal.ONE, "USD", CallQuote.Output.NONE))),
                        List.of(Long.MAX_VALUE),
                        List.of(new ModelCalls.End(1, "t", "", new TokenUsage(1, 2, 3, 4), 5, null, null, false,
                                null))),
                new HivemindCommand.AdmitToolCall(1, STEP, "a-0", "docs", "delete", "{}", false, true, null),
                new HivemindCommand.SetCosts("m", Map.of("k", Map.of("a-0", 1.5f)), Duration.ofSeconds(90)),
                new HivemindCommand.ReadCredentials(),
                new HivemindCommand.AwaitVerdicts(1, 2),
                new HivemindCommand.ReadRegister("r"),
                new HivemindCommand.WriteRegister("r", Long.MAX_VALUE, "v"));
        assertEquals(HivemindCommand.class.getPermittedSubclasses().length, commands.size(), "one of each");
        assertEquals(commands.size(), commands.stream().map(Object::getClass).distinct().count());
        for (var command : commands) {
            var request = new HivemindCommand.Request("uid", 1L, command);
            assertEquals(request, roundTrip(request, HivemindCommand.Request.class));
        }
    }

    @Test
    void replies() throws Exception {
        var transition = new TaskTransition(4, Instant.ofEpochMilli(1_000), "Assigned", "a-0", 1, "to a-0");
        var task = new TaskState("t", TaskOrigin.KUBERNETES, "ns", "n", 1, 4, TaskPhase.RUNNING, 1, List.of("a-0"), 10,
                "half", Instant.EPOCH, Instant.EPOCH, null, null, null, false, null, null,
                new CheckpointInfo(1, 3L, Instant.EPOCH, Duration.ofSeconds(4)),
                List.of(new JobAttempt(STEP, true, Map.of())),
                List.of(new SubtaskState("a", SubtaskState.Phase.BLOCKED, 0, 1, List.of(), null)), List.of(transition),
                null, null, null, null, 0, TaskOutput.NONE);
        var state = new SwarmState("uid", 1, 2, 0, List.of(0, 1, 2), "a-0", 5, Map.of("coder", 2), 1, 1,
                SwarmState.Drain.NONE, List.of(new DecisionNews("d", 1, "Opened", "a?", Instant.EPOCH)), 4, 9,
                List.of(), List.of(), List.of());
        var replies = List.<HivemindReply>of(new HivemindReply.NotLeader(2), new HivemindReply.StaleEpoch(2),
                new HivemindReply.Committed(4),
                new HivemindReply.Submitted(HivemindReply.Submitted.Outcome.DUPLICATE, 4),
                new HivemindReply.TaskPage(List.of(task), List.of("gone"), 5), new HivemindReply.Resync(9),
                new HivemindReply.Placement(new TaskPlacement("t", TaskPhase.PENDING, List.of("a-0"),
                        List.of(new TaskPlacement.WaitingPart("a", TaskPlacement.Reason.AGENTS_BUSY, "busy", 2, 2,
                                4)))),
                new HivemindReply.Credentials(new Trust("iss", "aud", "ns", "sa", "user", "job", "{}"),
                        Map.of("p", "a-0")),
                new HivemindReply.Decision(new DecisionState("d", "Closed", "Selected", "a", "1", "Selected.")),
                new HivemindReply.BusyAgents(Set.of("u")),
                new HivemindReply.StepDurations(List.of(new StepDuration("k", "a-0", "coder", 0, 1.5))),
                new HivemindReply.Register("v", 3), new HivemindReply.CallAdmitted("n", 1, 2, null),
                new HivemindReply.CallVerdicts(
                        List.of(new ModelCalls.Grant(1, new HivemindReply.CallAdmitted("n", 1, 2, null), 3)),
                        List.of(new ModelCalls.Refusal(2, ErrorCode.FORBIDDEN, "no")), true, ""),
                new HivemindReply.Evidence("fails", "ok", "it passed", "", "", false),
                new HivemindReply.FoundTasks(Set.of("t")),
                new HivemindReply.Runs(List.of("each"), "{}", List.of("results/0f"), 3, true),
                new HivemindReply.Artifacts(
                        List.of(new HivemindReply.Artifacts.Archive("a",
                                new DataPiece(DataPiece.Kind.ARTIFACTS, "sub/a", 1, "0f", 9))),
                        List.of(new StepKey("t", "", 1)), List.of(), List.of()),
                new HivemindReply.Presence(state, Set.of("u"), Set.of("v")));
        assertEquals(HivemindReply.class.getPermittedSubclasses().length, replies.size(), "one of each");
        for (var reply : replies) {
            assertEquals(reply, roundTrip(reply, HivemindReply.class));
        }
    }

    private static <T> T roundTrip(T value, Class<T> type) throws Exception {
        return Json.MAPPER.readValue(Json.MAPPER.writerFor(type).writeValueAsBytes(value), type);
    }
}
