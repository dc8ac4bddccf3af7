package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.ReadVariables;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.Variables;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the hive-mind for the variables of a step that come from Secrets and ConfigMaps. Used on one Vert.x context. */
final class ReferencedVariables extends PendingRequests<Variables> {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final Context context;
    private final Step step;
    private @Nullable SwarmException ended;

    ReferencedVariables(Context context, Step step, Consumer<AgentFrame> out) {
        super(context, out, DEADLINE, "requests for variables", "the hive-mind is away");
        this.context = context;
        this.step = step;
    }

    /** Asks again every second while the mesh operator is away. */
    Future<Variables> read(ServiceWaits waits) {
        return waits.repeat(ServiceWaits.MESH_OPERATOR, this::ask, () -> context.owner().timer(1, TimeUnit.SECONDS),
                () -> ended == null);
    }

    private Future<Variables> ask() {
        if (ended != null) {
            return Future.failedFuture(ended);
        }
        return say(number -> AgentFrame.newBuilder()
                .setReadVariables(ReadVariables.newBuilder().setStep(step).setNumber(number))
                .build())
                .compose(answer -> answer.getCode().isEmpty()
                        ? Future.succeededFuture(answer)
                        : Future.failedFuture(new SwarmException(Frames.code(answer.getCode()), answer.getMessage())));
    }

    void answered(Variables answer) {
        complete(answer.getNumber(), answer);
    }

    @Override
    void end(SwarmException reason) {
        ended = reason;
        super.end(reason);
    }
}
