package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class JsonTreeTest {
    /** The keys of kept answers depend on this text. */
    @Test
    void theTextIsThatOfTheNode() {
        var node = JsonNodeFactory.instance.objectNode().put("ä\"/😀", "\u0001\n\u2028😀\ud800").putNull("none");
        node.putArray("numbers").add(1).add(1L << 40).add(1e21).add(0.1f).add(new BigDecimal("1.50E+3")).add(true);
        node.putObject("empty").putArray("list");

        assertEquals(node.toString(), JsonTree.text(node));
    }
}
