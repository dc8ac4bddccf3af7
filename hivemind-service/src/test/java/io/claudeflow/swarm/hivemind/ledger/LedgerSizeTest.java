package io.claudeflow.swarm.hivemind.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.LlmState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerSizeTest {
    @Test
    void approvalsCountUntilTheyAreRemoved() {
        var size = new LedgerSize();
        var account = Account.empty("t");
        for (int n = 0; n < 100; n++) {
            account = account.with(new DecidedApproval("call-" + n, "shell", true, "x".repeat(100), Instant.EPOCH, 1));
            size.putAccount("t", account);
        }
        long decided = size.total();
        assertTrue(decided > 100 * 100 && decided < 100 * 300, () -> decided + " bytes");

        var pause = new Pause("t", "", new LlmState.Approval("call", "shell", "x".repeat(16_000)), List.of(), Map.of(),
                null);
        size.putPause(pause.key(), pause);
        assertTrue(size.total() > decided + 16_000);

        size.putPause(pause.key(), null);
        size.putAccount("t", null);
        assertEquals(0, size.total());
    }
}
