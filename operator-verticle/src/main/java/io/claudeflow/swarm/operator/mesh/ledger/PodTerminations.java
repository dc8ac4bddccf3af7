package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports deleted pods to the ledger, with retries. Stops when the gate closes: the next complete list covers them. Any thread; does not
 * block.
 */
public final class PodTerminations {
    private static final Logger LOG = LoggerFactory.getLogger(PodTerminations.class);
    private static final Duration LEDGER_AWAY = Duration.ofSeconds(1);

    private final DeclaredAgents declarations;
    private final InitialSyncGate gate;
    private final ThreadFactory threads;

    public PodTerminations(DeclaredAgents declarations, InitialSyncGate gate, ThreadFactory threads) {
        this.declarations = declarations;
        this.gate = gate;
        this.threads = threads;
    }

    /** Called by informers, which must not wait for the ledger. */
    public void gone(String podUid) {
        threads.newThread(() -> tell(podUid)).start();
    }

    private void tell(String podUid) {
        try {
            while (gate.open()) {
                try {
                    declarations.gone(podUid, "its pod is gone");
                    return;
                } catch (SwarmException e) {
                    LOG.atDebug().addKeyValue("pod", podUid).setCause(e).log("the ledger was not told yet");
                }
                Thread.sleep(LEDGER_AWAY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
