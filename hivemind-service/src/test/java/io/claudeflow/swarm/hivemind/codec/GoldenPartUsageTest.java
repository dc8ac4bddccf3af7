package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.codec.v1.AccountRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored usage of the parts of a divided fix stays readable. */
class GoldenPartUsageTest {
    private static final TokenUsage USAGE = new TokenUsage(1, 30, 20, 5);
    private static final List<ModelUsage> MODELS = List
            .of(new ModelUsage("m", USAGE, new BigDecimal("0.25"), CostBasis.EXACT_DOLLARS));

    @Test
    void theCallOfAPartIsReadAsItWasWritten() throws IOException {
        var entry = new LedgerEntry(7, 1, 1, 1, 1,
                List.of(new LedgerCommand.CountUsage(1, "t", USAGE, 0, MODELS, "part/1")));

        var stored = GoldenTest.golden("entry-part-usage.bin", EntryCodec.write(entry));

        assertEquals(entry.commands(), EntryCodec.read(ByteBuffer.wrap(stored)).commands());
    }

    @Test
    void anAccountWithPartsIsReadAsItWasWritten() throws IOException {
        var account = new Account("t", USAGE, 0, MODELS).withPart(new Account("part/1", USAGE, 0, MODELS));

        var stored = GoldenTest.golden("account-parts.bin", LlmCodec.write(account).toByteArray());

        assertEquals(account, LlmCodec.read(AccountRecord.parseFrom(stored)));
    }
}
