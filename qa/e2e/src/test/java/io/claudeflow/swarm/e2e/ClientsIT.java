package io.claudeflow.swarm.e2e;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The scenarios on a local swarm, and the official clients of MCP. */
@Tag("fault")
@OnSharedSwarm
class ClientsIT extends DocumentScenarios {
    private final LocalSwarm swarm;

    ClientsIT(LocalSwarm swarm) throws IOException {
        super(new ScriptedProvider());
        this.swarm = swarm;
    }

    @Override
    Command.Answer bash(String script) {
        return swarm.bash(script);
    }

    /** {@code need_mcp_clients} of .ci/programs installs them. */
    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_MCP_CLIENTS", matches = ".+")
    void theOfficialClientsOfMcpCallEveryTool() {
        callEveryTool(2);
    }

    @Test
    @Tag("thorough")
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_MCP_CLIENTS", matches = ".+")
    void aClientOfMcpWaitsForATaskOfThreeMinutes() {
        callEveryTool(180);
    }

    private void callEveryTool(int taskSeconds) {
        prints("""
                swarm knowledge add 'Invoices from March name the amount in cents.'
                cd "$(mktemp -d mcp.XXXX)"
                client() { (mkdir $1; cd $1; "$SWARM_TEST_MCP_CLIENTS/$1/bin/python" "$repository/qa/e2e/src/test/python/mcp_client.py" $2); }
                client older %d; client current 0
                cd "$SWARM_TEST_MCP_CLIENTS"; node --input-type=module - "$OLDPWD/older" <"$repository/qa/e2e/src/test/resources/mcp-client.mjs"
                """
                .formatted(taskSeconds),
                "2025-11-25\nevery tool works", "2026-07-28\nevery tool works", "2025-11-25 works in TypeScript",
                "2026-07-28 works in TypeScript");
    }
}
