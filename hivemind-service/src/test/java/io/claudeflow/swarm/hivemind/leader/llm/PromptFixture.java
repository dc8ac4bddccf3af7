package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** The leader of a single replica, with one agent that takes prompts. */
abstract class PromptFixture extends TestLeader {
    static final TaskSpec PROMPT = TaskSpec.builder().executor("llm").script("Why?").build();

    @BeforeEach
    void connectAnAgent() {
        group = new UnchangingGroup(
                new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host:1")), "0", Set.of("0")));
        register("process");
        commit();
    }

    Future<HivemindReply> ask(HivemindCommand command) {
        var reply = leader.role().handle(command);
        commit();
        return reply;
    }
}
