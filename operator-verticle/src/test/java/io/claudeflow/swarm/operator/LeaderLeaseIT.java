package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.claudeflow.swarm.operator.shared.lease.LeaderLease;
import io.claudeflow.swarm.operator.shared.lease.LeaseTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
class LeaderLeaseIT {
    private final KubeFixture kube = KubeFixture.get();
    private final String namespace = kube.namespace();

    /**
     * A replica is ready when it leads or is on standby. If it were ready earlier, a rollout might stop the others before it can take over.
     */
    @Test
    void aCandidateStandsByFromItsFirstLookUntilItLeads() {
        var leader = candidate("a");
        var leads = leader.hold();
        await().until(leads::succeeded);
        var next = candidate("b");
        assertFalse(next.standby());

        var takesOver = next.hold();

        await().until(next::standby);
        assertFalse(takesOver.isComplete());
        leader.release();
        await().until(takesOver::succeeded);
        assertFalse(next.standby());
        next.release();
    }

    private LeaderLease candidate(String identity) {
        return new LeaderLease(kube.admin, namespace, "lease", identity, Thread.ofPlatform().daemon().factory(),
                LeaseTimes.WITH_STANDBY,
                cause -> fail(cause));
    }
}
