package io.claudeflow.swarm.mesh.token;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the credentials of callers from the hive-mind whenever its leader publishes that they have changed. */
public final class CredentialsFeed {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialsFeed.class);

    private final Bus bus;
    private final String clusterUid;
    private final CallerAuthenticator callers;
    private Edition read = new Edition(0, 0, 0);
    private boolean reading;

    /** The version of a leader's credentials. */
    private record Edition(long epoch, long term, long credentials) {
        static Edition of(SwarmState state) {
            return new Edition(state.epoch(), state.term(), state.credentials());
        }

        /** Whether this comes from a former leader that does not know yet that it was replaced. */
        boolean outdated(Edition other) {
            return epoch < other.epoch || (epoch == other.epoch && term < other.term);
        }
    }

    public CredentialsFeed(Bus bus, String clusterUid, CallerAuthenticator callers) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.callers = callers;
    }

    public Future<Bus.Registration> start() {
        return bus.subscribe(HivemindChannels.STATE, this::heard);
    }

    private void heard(SwarmState state) {
        var edition = Edition.of(state);
        if (!state.clusterUid().equals(clusterUid) || reading || edition.outdated(read)) {
            return;
        }
        if (edition.equals(read)) {
            callers.confirmed();
            return;
        }
        reading = true;
        var question = new HivemindCommand.Request(clusterUid, state.epoch(), new HivemindCommand.ReadCredentials());
        bus.request(HivemindChannels.replica(state.leader()), question, TraceContext.unsampled()).onSuccess(reply -> {
            if (reply instanceof HivemindReply.Credentials credentials) {
                callers.heard(credentials);
                read = edition;
            }
        })
                .onFailure(
                        cause -> LOG.atDebug().setCause(cause).log("credentials not read, the next state says again"))
                .onComplete(_ -> reading = false);
    }
}
