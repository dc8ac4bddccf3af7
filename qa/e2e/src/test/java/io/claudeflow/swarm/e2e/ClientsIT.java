package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the suites that share a {@link ClientsSwarm} on a local swarm. Its own tests use the official clients of MCP. */
@Tag("fault")
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientsIT {
    private final ClientsSwarm clients;

    ClientsIT(LocalSwarm swarm) throws IOException {
        clients = new ClientsSwarm(new ScriptedProvider(), swarm::bash);
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        clients.start(folder);
    }

    @BeforeEach
    void beginTest() {
        clients.beginTest();
    }

    @AfterAll
    void stop() {
        clients.close();
    }

    @Nested
    class Scans extends ScanScenarios {
        Scans() {
            super(clients);
        }
    }

    @Nested
    class Sources extends SourceScenarios {
        Sources() {
            super(clients);
        }
    }

    @Nested
    class Clients extends ClientScenarios {
        Clients() {
            super(clients);
        }
    }

    @Nested
    class Jobs extends JobScenarios {
        Jobs() {
            super(clients);
        }
    }

    @Nested
    class Tables extends TableScenarios {
        Tables() {
            super(clients);
        }
    }

    @Nested
    class Extract extends ExtractScenarios {
        Extract() {
            super(clients);
        }
    }

    @Nested
    class ExtractLibrary extends ExtractLibraryScenarios {
        ExtractLibrary(LocalSwarm swarm, @TempDir Path folder) {
            super(clients, swarm, folder);
        }
    }

    @Nested
    class Documents extends DocumentScenarios {
        Documents() {
            super(clients);
        }
    }

    @Test
    @Tag("thorough")
    @EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
    void theConsoleShowsWhereAValueWasFound(LocalSwarm swarm, @TempDir Path folder) throws IOException {
        clients.provider.model = _ -> "SAY {\"amount\": 34.73}";
        clients.terminal.ok(
                "printf 'id;text\\na;<b>Total 34,73\\nb;Total 99,10\\n' | swarm task submit --wait --name marked --rows - --sources --prompt Go.");
        try (var console = RunningConsole.start(swarm, "clients", folder); var browser = new Browser()) {
            browser.open(console.link().group());
            browser.shows("Drop documents here");
            browser.open(console.link().group(1) + "/#/tasks/marked");
            browser.shows("2 rows, 1 to check");
            browser.click("34.73");
            browser.shows("Found in the column text. <b>Total 34,73");
            browser.click("To check");
            browser.shows("Confirmation b Total 99,10", "to check: amount was not found in the row");
            browser.click("34.73");
            browser.shows("Not found in the text", "swarm task retry marked --item 2");
            assertEquals(List.of(), browser.errors());
        }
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
        var terminal = clients.terminal.in("mcp-" + taskSeconds);
        var client = "\"$SWARM_TEST_MCP_CLIENTS/%s/bin/python\" \"$repository/qa/e2e/src/test/python/mcp_client.py\" %d";
        terminal.ok("swarm knowledge add 'Invoices from March name the amount in cents.'");

        terminal.in("older").stdout(client.formatted("older", taskSeconds)).says("2025-11-25\nevery tool works");
        terminal.in("current").stdout(client.formatted("current", 0)).says("2026-07-28\nevery tool works");
        terminal.stdout(
                """
                        cd "$SWARM_TEST_MCP_CLIENTS"; node --input-type=module - "$OLDPWD/older" <"$repository/qa/e2e/src/test/resources/mcp-client.mjs"
                        """)
                .says("2025-11-25 works in TypeScript", "2026-07-28 works in TypeScript");
    }
}
