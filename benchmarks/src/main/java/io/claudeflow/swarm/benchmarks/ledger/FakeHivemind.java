package io.claudeflow.swarm.benchmarks.ledger;

import com.nimbusds.jose.JOSEException;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;

/** Tells a service whose tokens to trust, and nothing else. */
public final class FakeHivemind {
    private static final long STATE_MS = 1_000;
    private static final SwarmState STATE = new SwarmState(Layout.UID, 1, 1, 0, List.of(0), null, 0, Map.of(), 0, 0,
            SwarmState.Drain.NONE, List.of(), 1, 0, List.of(), List.of(), List.of());

    private FakeHivemind() {}

    /** Returns the token of a person. */
    public static String start(Vertx vertx) throws JOSEException {
        var keys = new Keys();
        var trust = new Trust(Layout.ISSUER, Layout.AUDIENCE, Layout.NAMESPACE, Layout.AGENT_ACCOUNT,
                Layout.USER_ACCOUNT, "", keys.jwks());
        var bus = new Bus(vertx);
        bus.serve(HivemindChannels.replica(0),
                (_, _) -> Future.succeededFuture(new HivemindReply.Credentials(trust, Map.of()))).await();
        vertx.setPeriodic(0, STATE_MS, _ -> bus.publish(HivemindChannels.STATE, STATE));
        return keys.ofUser();
    }
}
