package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;

/** Serves the commands of other members of the bus. */
public final class BusApiServer {
    private final Bus bus;
    private final String clusterUid;
    private final CommandHandler commands;
    private final Calls calls;
    private final boolean onlyRecognition;

    /** @param onlyRecognition whether the memory and the autoscaler have to do without the service, so that they cause no model to be fetched */
    public BusApiServer(Bus bus, String clusterUid, CommandHandler commands, Calls calls, boolean onlyRecognition) {
        this.onlyRecognition = onlyRecognition;
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.commands = commands;
        this.calls = calls;
    }

    /**
    * Asks for the models. A secondary gets them through the primary, and takes no commands until then.
    *
    * @param caughtUp completes on any thread
    */
    public Future<Bus.Registration> start(Future<Void> caughtUp) {
        var started = new NeuralEvent.ModelsChanged(clusterUid);
        if (!caughtUp.isComplete()) {
            bus.publish(NeuralChannels.EVENTS, started);
        }
        return calls.onContext(caughtUp)
                .compose(_ -> bus.serve(NeuralChannels.SERVICE, this::answer))
                .onSuccess(_ -> bus.publish(NeuralChannels.EVENTS, started));
    }

    private Future<NeuralReply> answer(NeuralCommand.Request request, TraceContext trace) {
        if (!clusterUid.equals(request.clusterUid())) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "this is the neural service of another SwarmCluster");
        }
        if (onlyRecognition && !(request.command() instanceof NeuralCommand.DeclareModels)) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the service only recognises text; set spec.neural.enabled: true");
        }
        // The deadline is a little earlier than the caller's, so that the caller gets the reason.
        var deadline = new Deadline(NeuralChannels.SERVICE.deadline().minusSeconds(1));
        return calls.run(request.command().getClass().getSimpleName(), trace, deadline,
                () -> commands.handle(request.command(), null, deadline));
    }
}
