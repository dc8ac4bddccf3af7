package io.claudeflow.swarm.neural.adapter.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.sync.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerRoundsTest {
    @Test
    void aRegisterOfFormatOneIsReadAndWritten() throws IOException {
        var golden = Files.readString(Path.of("src/test/resources/golden/rounds-1.json")).strip();
        var rounds = List.of(new Round(7, "m", Round.State.PROMOTED, List.of(0, 2), Map.of(1, Round.Refusal.LATE),
                new Comparison(24, 0.25, 1, 0.5), 2, "ab"));

        assertEquals(rounds, LedgerRounds.rounds(golden));
        assertEquals(golden, LedgerRounds.register(rounds));
    }
}
