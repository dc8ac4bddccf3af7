package io.claudeflow.swarm.kit.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.DecimalNode;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecimalsTest {
    record Price(BigDecimal amount) {}

    /** The command compares the text of a price with that of the operator, which has read the price as a double. */
    @Test
    void equalDecimalsGiveTheSameText() {
        var fromDouble = BigDecimal.valueOf(0.0005);

        assertEquals("[{\"amount\":0.0005},0.0005]",
                Json.write(List.of(new Price(fromDouble), new DecimalNode(fromDouble))));
    }
}
