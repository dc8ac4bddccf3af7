package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.memory.knowledge.Votes;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Asks the hive-mind's leader. */
public record BusVotes(Vertx vertx, HivemindLeader hivemind) implements Votes {

    @Override
    public Future<Void> propose(String id, String creator, String question) {
        return hivemind
                .ask(new HivemindCommand.ProposeDecision(id, creator, question, DecisionSettings.NONE),
                        HivemindReply.Decision.class)
                .mapEmpty();
    }

    @Override
    public Future<DecisionState> read(String id) {
        return hivemind.ask(new HivemindCommand.ReadDecision(id, Duration.ZERO), HivemindReply.Decision.class)
                .map(HivemindReply.Decision::state);
    }

    @Override
    public Future<?> pause() {
        return vertx.timer(2, TimeUnit.SECONDS);
    }
}
