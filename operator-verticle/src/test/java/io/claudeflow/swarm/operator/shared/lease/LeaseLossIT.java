package io.claudeflow.swarm.operator.shared.lease;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.operator.shared.adapter.kube.ApiServer;
import io.claudeflow.swarm.operator.shared.lease.LeaseServer.Way;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Leader election while the API server is failing. The tests mostly wait, so they run concurrently, each with its own server. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("fault")
class LeaseLossIT {
    private static final LeaseTimes TIMES = LeaseTimes.WITH_STANDBY;

    private final LeaseServer server = new LeaseServer();
    private final List<KubernetesClient> clients = new ArrayList<>();
    private final AtomicInteger losses = new AtomicInteger();

    @AfterEach
    void close() {
        clients.forEach(KubernetesClient::close);
        server.close();
    }

    /** The other candidate tries all the time, and takes the Lease as soon as it may. */
    @ParameterizedTest
    @EnumSource(names = {"BUSY", "SILENT", "HALF"})
    void aHolderWithoutAnswersHasEndedBeforeAnotherOneBegins(Way way) throws IOException {
        var endpoint = server.endpoint(Way.WELL);
        var first = candidate("a", endpoint);
        var leads = first.hold();
        await().until(leads::succeeded);
        var second = candidate("b", server.endpoint(Way.WELL));
        var both = second.hold().map(_ -> first.holding() || losses.get() == 0);
        await().until(second::standby);

        endpoint.way = way;

        await().until(both::isComplete);
        assertFalse(both.result(), "both led");
        assertTrue(second.holding());
    }

    @Test
    void slowAnswersAreEnough() throws IOException {
        var leader = candidate("a", server.endpoint(Way.SLOWLY));
        var leads = leader.hold();
        await().until(leads::succeeded);
        await().during(TIMES.duration()).until(leader::holding);
    }

    @Test
    void aSingleReplicaKeepsItsLeaseWhileTheApiServerIsBusy() throws IOException {
        var endpoint = server.endpoint(Way.WELL);
        var leader = candidate("a", endpoint, LeaseTimes.ALONE);
        var leads = leader.hold();
        await().until(leads::succeeded);

        endpoint.way = Way.BUSY;

        await().during(TIMES.duration()).until(() -> leader.holding() && losses.get() == 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"BUSY", "SILENT"})
    void oneThatStartsWithoutAnApiServerLeadsOnceThereIsOne(Way way) throws IOException {
        var endpoint = server.endpoint(way);
        Future<Void> leads = candidate("a", endpoint).hold();
        await().during(TIMES.request().multipliedBy(2)).until(() -> !leads.isComplete());
        endpoint.way = Way.WELL;
        await().until(leads::succeeded);
    }

    @Test
    void oneThatWaitsEndsAtOnce() throws IOException {
        var leads = candidate("a", server.endpoint(Way.WELL)).hold();
        await().until(leads::succeeded);
        var second = candidate("b", server.endpoint(Way.WELL));
        var waits = second.hold();
        await().until(second::standby);
        second.abandon();
        await().until(waits::failed);
    }

    /** For example, the pod's token can no longer be read: there is no response, and no failure of the API server either. */
    @Test
    void whateverFailsTheLossIsTold() throws IOException {
        var leader = candidate("a", server.endpoint(Way.WELL));
        var leads = leader.hold();
        await().until(leads::succeeded);
        clients.getFirst().close();
        await().until(() -> losses.get() == 1);
        assertFalse(leader.holding());
    }

    private LeaderLease candidate(String identity, LeaseServer.Endpoint endpoint) {
        return candidate(identity, endpoint, TIMES);
    }

    private LeaderLease candidate(String identity, LeaseServer.Endpoint endpoint, LeaseTimes times) {
        try (var api = ApiServer.open(endpoint.config())) {
            var client = api.punctual(times.request());
            clients.add(client);
            return new LeaderLease(client, "test", "lease", identity, Thread.ofPlatform().daemon().factory(),
                    times,
                    _ -> losses.incrementAndGet());
        }
    }
}
