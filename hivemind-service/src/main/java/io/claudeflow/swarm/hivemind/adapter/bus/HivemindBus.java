package io.claudeflow.swarm.hivemind.adapter.bus;

import io.claudeflow.swarm.hivemind.port.Role;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerChannels;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskVariables;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Supplier;

/** Connects one replica to the event bus: answers commands, and publishes the swarm's state. */
public final class HivemindBus {

    private final Bus bus;
    private final String clusterUid;
    private final long epoch;
    private final int ordinal;
    private final Tracer tracer;

    public HivemindBus(Bus bus, String clusterUid, long epoch, int ordinal, Tracer tracer) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.epoch = epoch;
        this.ordinal = ordinal;
        this.tracer = tracer;
    }

    /**
     * Registers the replica's address; completes when all members of the bus know it.
     *
     * @param role returns the replica's present role, which answers the next command
     */
    public Future<Bus.Registration> start(Supplier<Role> role) {
        return bus.serve(HivemindChannels.replica(ordinal), (request, trace) -> answer(role.get(), request, trace));
    }

    /** Publishes the swarm's state to all members. */
    public void publish(SwarmState state) {
        bus.publish(HivemindChannels.STATE, state);
    }

    private Future<HivemindReply> answer(Role role, HivemindCommand.Request request, TraceContext trace) {
        if (!request.clusterUid().equals(clusterUid)) {
            return Future.failedFuture(new SwarmException(ErrorCode.INVALID, "clusterUid: " + request.clusterUid()
                    + " is another swarm; this one is " + clusterUid));
        }
        if (request.epoch() != null && request.epoch() != epoch) {
            return Future.succeededFuture(new HivemindReply.StaleEpoch(epoch));
        }
        var span = tracer.start(request.command().getClass().getSimpleName(), trace,
                Map.of("swarm.cluster.uid", clusterUid, "swarm.replica", Integer.toString(ordinal)));
        return role.handle(request.command()).onComplete(answered -> {
            if (answered.succeeded()) {
                span.end();
            } else {
                span.fail(String.valueOf(answered.cause().getMessage()));
            }
        });
    }

    public void publishLoad(LoadSample sample) {
        bus.publish(AutoscalerChannels.LOAD, new AutoscalerChannels.Load(clusterUid, sample));
    }

    /** Asks the mesh operator. */
    public Future<TaskVariables> variables(String name, String taskUid) {
        return bus.request(TaskVariables.CHANNEL, new TaskVariables.Request(clusterUid, name, taskUid),
                TraceContext.unsampled());
    }
}
