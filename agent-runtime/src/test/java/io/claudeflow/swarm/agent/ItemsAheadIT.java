package io.claudeflow.swarm.agent;

import static io.claudeflow.swarm.agent.session.TestGateway.shell;
import static io.claudeflow.swarm.agent.session.TestGateway.step;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.agent.v1.Ahead;
import io.claudeflow.swarm.mesh.agent.v1.CancelStep;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ItemsAheadIT {
    @Test
    void itemsBehindASlowOneAreGivenBackAndCanComeAgain(@TempDir Path root) throws Exception {
        try (var agent = new TestAgent(root, Map.of())) {
            var gateway = agent.gateway;
            var ahead = Ahead.newBuilder().setTicket(7).setSlots(1);
            gateway.assign(shell(step("slow", 1), "sleep 600"));
            gateway.assign(shell(step("next", 1), "echo done").setAhead(ahead));

            await().until(() -> gateway.last().heard.stream().anyMatch(frame -> frame.getReject().getTicket() == 7));
            assertEquals(List.of(step("slow", 1)), gateway.last().accepted());

            gateway.assign(shell(step("cancelled", 1), "echo begun").setAhead(ahead));
            gateway.send(GatewayFrame.newBuilder()
                    .setCancelStep(CancelStep.newBuilder().setStep(step("cancelled", 1)).setTicket(7))
                    .build());
            gateway.send(
                    GatewayFrame.newBuilder().setCancelStep(CancelStep.newBuilder().setStep(step("slow", 1))).build());
            await().until(() -> gateway.last().results().size() == 1);
            gateway.assign(shell(step("next", 1), "echo done").setAhead(ahead.setTicket(8)));
            await().until(() -> gateway.last().results().size() == 2);
            assertEquals(List.of(step("slow", 1), step("next", 1)),
                    gateway.last().results().stream().map(StepResult::getStep).toList());
        }
    }
}
