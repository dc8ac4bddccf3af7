package io.claudeflow.swarm.hivemind.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.claudeflow.swarm.mesh.task.v1.Hello;
import io.claudeflow.swarm.mesh.task.v1.Submit;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A task is the same by every API. The operator's golden folder {@code task/selector} checks a SwarmTask. */
class SameTaskTest extends TestLeader {
    private static final String SESSION = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    private static final String REQUEST = "16fd2706-8baf-433b-82eb-8c7fada847da";
    private static final List<String> CAPABILITIES = List.of("search", "write");
    private static final TaskSpec WITH_CAPABILITIES = TaskSpec.shell("true")
            .with(new Matching("coder", CAPABILITIES, CAPABILITIES, Map.of()));

    @Test
    void requiredCapabilitiesArePreferredByHttp() {
        assertEquals(WITH_CAPABILITIES,
                byHttp("{'task': 'true', 'agentType': 'coder', 'requiredCapabilities': ['search', 'write']}"));
    }

    @Test
    void requiredCapabilitiesArePreferredByGrpc() {
        assertEquals(WITH_CAPABILITIES,
                byGrpc(Work.newBuilder()
                        .setScript("true")
                        .setAgentType("coder")
                        .addAllRequiredCapabilities(CAPABILITIES)));
    }

    @Test
    void requiredCapabilitiesArePreferredFromAScript() {
        assertEquals(WITH_CAPABILITIES, fromScript(
                SubmitTask.newBuilder()
                        .setScript("true")
                        .setAgentType("coder")
                        .addAllRequiredCapabilities(CAPABILITIES)));
    }

    @ParameterizedTest
    @CsvSource({"coder-a, c-coder-a", "c-coder-a, c-coder-a", "nobody, nobody"})
    void theShortNameOfAnAgentIsCompletedByHttpAndGrpc(String given, String stored) {
        var expected = TaskSpec.shell("true").with(new Matching(null, List.of(), List.of(), Map.of("name", stored)));

        assertEquals(expected, byHttp("{'task': 'true', 'agentSelector': {'name': '" + given + "'}}"));
        assertEquals(expected, byGrpc(Work.newBuilder().setScript("true").putAgentSelector("name", given)));
    }

    private TaskSpec byHttp(String body) {
        var tasks = Objects.requireNonNull(leader.role().services()).tasks();
        var draft = TaskBody.read(Buffer.buffer(body.replace('\'', '"')), REQUEST, "", true);
        var answer = tasks.submit(tasks.caller("pod-a"), draft, Duration.ZERO);
        commit();
        return stored(answer.result().task().state().taskUid());
    }

    private TaskSpec byGrpc(Work.Builder work) {
        clients.said(1, List.of(
                ClientFrame.newBuilder().setHello(Hello.newBuilder().setToken("pod-a").setSession(SESSION)).build()));
        commit();
        clients.said(1,
                List.of(ClientFrame.newBuilder().setSubmit(Submit.newBuilder().setRequest(1).setWork(work)).build()));
        commit();
        return stored(SESSION + ".1");
    }

    private TaskSpec fromScript(SubmitTask.Builder task) {
        var session = register("process");
        commit();
        submit("parent");
        commit();
        var step = sent.stream().filter(GatewayFrame::hasAssign).findFirst().orElseThrow().getAssign().getStep();
        sessions().frames(session,
                List.of(AgentFrame.newBuilder().setSubmitTask(task.setStep(step).setNumber(1)).build()));
        commit();
        return stored(sent.getLast().getTaskSubmitted().getTaskUid());
    }

    private TaskSpec stored(String uid) {
        return ledger.image().tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElseThrow().spec();
    }
}
