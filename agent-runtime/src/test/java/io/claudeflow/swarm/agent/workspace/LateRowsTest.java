package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import org.junit.jupiter.api.Test;

class LateRowsTest {
    private static final String ROWS = "{\"each\": {\"data\": \"upload\"}, \"reuse\": \"extract-0123456789abcdef\"}";

    private static Assign.Builder step(String item, String fields) {
        return Assign.newBuilder().putEnvironment(AgentVariables.ITEM, item).setAgentFields(fields);
    }

    @Test
    void theyBeginAfterTheRowsThatOneTaskCanHave() {
        assertFalse(LateRows.include(step("10000", ROWS).build()));
        assertTrue(LateRows.include(step("10001", ROWS).build()));
    }

    @Test
    void aRowThatIsRedoneAndAnyOtherItemWithSuchANameAreNone() {
        assertFalse(LateRows.include(step("10001", ROWS).setFresh(true).build()));
        assertFalse(LateRows.include(step("10001", ROWS.replace("data", "pattern")).build()));
        assertFalse(LateRows.include(step("10001", ROWS.replace("extract-", "mine-")).build()));
        assertFalse(LateRows.include(step("10001", ROWS.replace("0123456789abcdef", "mine")).build()));
        assertFalse(LateRows.include(step("10001", "").build()));
    }
}
