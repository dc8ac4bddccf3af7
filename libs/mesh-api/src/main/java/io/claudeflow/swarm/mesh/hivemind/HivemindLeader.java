package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.vertx.core.Future;

/** Sends commands to the replica that has last published the swarm's state. Callers repeat what fails. Any thread. */
public final class HivemindLeader {
    private static final int NOBODY = -1;

    private final Bus bus;
    private final String clusterUid;
    private volatile int leader = NOBODY;

    public HivemindLeader(Bus bus, String clusterUid) {
        this.bus = bus;
        this.clusterUid = clusterUid;
    }

    public Future<Bus.Registration> start() {
        return bus.subscribe(HivemindChannels.STATE, state -> {
            if (state.clusterUid().equals(clusterUid)) {
                leader = state.leader();
            }
        });
    }

    /** The ordinal of the leader. Throws Unavailable while none is known. */
    public int ordinal() {
        int known = leader;
        if (known == NOBODY) {
            throw unknown();
        }
        return known;
    }

    /** Fails with Unavailable while no leader is known. */
    public <R extends HivemindReply> Future<R> ask(HivemindCommand command, Class<R> answer) {
        int asked = leader;
        if (asked == NOBODY) {
            return Future.failedFuture(unknown());
        }
        var request = new HivemindCommand.Request(clusterUid, null, command);
        return bus.request(HivemindChannels.replica(asked), request, TraceContext.unsampled()).map(reply -> {
            if (reply instanceof HivemindReply.NotLeader(int other)) {
                leader = other;
                throw unknown();
            }
            return answer.cast(reply);
        });
    }

    private static SwarmException unknown() {
        return new SwarmException(ErrorCode.UNAVAILABLE, "no leader of the hive-mind is known at the moment");
    }
}
