package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GatewayRequestsTest extends PromptFixture {
    private static final StepKey STEP = new StepKey("t", "", 1);
    private long ids;

    @BeforeEach
    void runATask() {
        var spec = TaskSpec.builder()
                .executor("llm")
                .script("Why?")
                .llm(new LlmSettings(List.of("docs"), List.of("docs.delete"), null, 1_000L, null, List.of(), null))
                .build();
        ask(Fixtures.submitTask("t", TaskOrigin.CLIENT, "ns", "why", "", 1, spec, "")).await();
    }

    private Future<HivemindReply> model(StepKey step, String agent, SwarmBudget budget) {
        gateway.budget = budget;
        return gateway.ask(new ModelCalls.Request(++ids, step, agent, "p", 0, Duration.ZERO, 0, 0,
                new CallQuote("m", null, null, CallQuote.Output.NONE))).map(ModelCalls.Grant::budget);
    }

    private Future<HivemindReply> tool(String server, String tool, boolean approve) {
        return ask(
                new HivemindCommand.AdmitToolCall(++ids, STEP, "c-coder-a", server, tool, "{}", false, approve, null));
    }

    private void spend(long id, long tokens) {
        gateway.end(used(id, "t", tokens));
    }

    @Test
    void onlyTheAgentThatHoldsTheAttemptMayCall() {
        assertRefused(ErrorCode.FORBIDDEN, "has ended", model(STEP, "another", SwarmBudget.NONE));
        assertRefused(ErrorCode.FORBIDDEN, "has ended", model(new StepKey("t", "", 2), "c-coder-a", SwarmBudget.NONE));
    }

    @Test
    void aCallLearnsTheTighterBudgetAndARepeatedReportCountsOnce() {
        spend(100, 400);
        spend(100, 400);

        assertEquals(new HivemindReply.CallAdmitted("why", 400, 1_000, null),
                model(STEP, "c-coder-a", new SwarmBudget(5_000L, null, null)).result());
        assertEquals(new HivemindReply.CallAdmitted("why", 400, 500, null),
                model(STEP, "c-coder-a", new SwarmBudget(500L, null, null)).result());
    }

    @Test
    void aSpentBudgetIsNamed() {
        spend(100, 500);
        assertRefused(GatewayProtocol.BUDGET_SPENT, "until 1970-01-02T00:00:00Z",
                model(STEP, "c-coder-a", new SwarmBudget(500L, Duration.ofDays(1), null)));

        spend(101, 500);
        assertRefused(GatewayProtocol.BUDGET_SPENT, "the task's budget of 1000",
                model(STEP, "c-coder-a", SwarmBudget.NONE));
    }

    @Test
    void aToolHasToBeListedAndApproved() {
        assertTrue(tool("docs", "search", false).succeeded());
        assertRefused(ErrorCode.FORBIDDEN, "does not list mail", tool("mail", "send", false));
        assertRefused(GatewayProtocol.APPROVAL_REQUIRED, "docs.delete", tool("docs", "delete", false));
        assertRefused(GatewayProtocol.APPROVAL_REQUIRED, "docs.search", tool("docs", "search", true));
    }

    @Test
    void anUnknownNameInApproveIsRefused() {
        assertRefused(ErrorCode.INVALID, "there is no tool docs.delete", ask(new HivemindCommand.AdmitToolCall(++ids,
                STEP, "c-coder-a", "docs", "remove", "{}", false, false, List.of("remove"))));
    }

    @Test
    void onlyTheAgentThatRunsATaskMayStoreItsData() {
        assertTrue(ask(new HivemindCommand.CheckHolder("t", "c-coder-a")).succeeded());
        assertTrue(SwarmException.hasCode(ask(new HivemindCommand.CheckHolder("t", "other")).cause(),
                ErrorCode.FORBIDDEN));
        assertTrue(SwarmException.hasCode(ask(new HivemindCommand.CheckHolder("other", "c-coder-a")).cause(),
                ErrorCode.FORBIDDEN));
    }

    @Test
    void onlyAnAgentOfATaskMayBeginItsLogsWhileTheLedgerHasIt() {
        assertTrue(ask(new HivemindCommand.CheckLogWriter("t", "c-coder-a")).succeeded());
        assertTrue(SwarmException.hasCode(ask(new HivemindCommand.CheckLogWriter("t", "other")).cause(),
                ErrorCode.FORBIDDEN));
        assertTrue(ask(new HivemindCommand.CheckLogWriter("gone", "other")).succeeded());
    }
}
