package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/** What the sandbox of a local swarm on Linux lets through to a server on the machine's loopback, and what the task says if that is too little. */
@SuppressWarnings("NullAway.Init") // Each test starts its own server.
abstract class NetworkScenarios {
    private final FilesSwarm files;
    private final Terminal terminal;
    private PackageServer server;
    /** This command succeeds if it reaches the server. */
    private String download;

    NetworkScenarios(FilesSwarm files) {
        this.files = files;
        terminal = files.terminal;
    }

    @BeforeEach
    void startServer() throws IOException {
        server = new PackageServer(files.address, files.folder());
        download = "curl -sSfo /dev/null " + server.url() + "/f";
        terminal.ok("echo wrong > f");
        assumeTrue(OS.LINUX.isCurrentOs(), "on macOS, a sandbox shares the machine's loopback");
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void aModelReachesItsAgentAndItsOwnServerAndNothingElse() {
        files.replies(shell("curl -sS --data-binary @f " + server.url() + "/f"),
                shell("""
                        swarm-agent progress 50 && python3 -c "import socket as s; own = s.create_server((s.gethostname(), 0)); \
                        s.create_connection(('localhost', own.getsockname()[1])); print('connected')" """),
                "SAY Done.");

        terminal.ok("fix closed").says("has tried to use the network", "--network");

        assertEquals(List.of(), server.downloads);
        assertEquals("connected", files.provider.served.getLast().outputs().getLast());
    }

    @Test
    void aBaselineThatNeedsTheNetworkCostsNothingAndTheOptionOpensIt() {
        files.candidates("echo right > f");
        var fix = "swarm fix '" + download + " && grep -q right f' --candidates 1";

        terminal.run(fix).says("no candidate has run; the check seems to need the network", "--network");
        assertEquals(0, files.provider.served.size());

        terminal.ok(fix + " --network").says("Proven:");
    }

    @Tag("thorough")
    @Test
    void aPatchThatNeedsTheNetworkStopsTheJobUnlessTheUserHasDeclinedIt() {
        files.candidates("echo '" + download + "' > f");
        var fix = "swarm fix 'bash f' --repairs 0 --candidates 2";
        terminal.ok("echo false > f");

        terminal.run(fix).says("with the patch of candidate/0, the check seems to need the network", "--network");
        assertEquals(2, files.provider.served.size(), "only the first candidate has its two turns");

        terminal.run(fix + " --no-network").says("candidate/1").doesNotSay("seems to need");
        assertEquals(List.of(), server.downloads);
    }

    @Tag("thorough")
    @Test
    void aSetupThatBuildsFromThePatchDoesNotFailIt() {
        files.candidates("echo right > f");
        var fix = "swarm fix 'grep -q right built' --candidates 1 --setup '%s; cp f built'";

        terminal.run(fix.formatted(download)).says("it has read f without its changes", "--network");
        assertEquals(2, files.provider.served.size(), "the candidate is not asked for a repair");

        terminal.ok(fix.formatted("mkdir -p ~/.cache/downloads; [ -e ~/.cache/downloads/f ] || " + download
                + "; touch ~/.cache/downloads/f")).says("Proven:");
    }

    @Test
    void aSetupHasTheNetworkOnlyBeforeThePatch() {
        var fix = "swarm fix 'grep -q right f' --candidates 1 --setup 'bash install; " + download + "'";
        terminal.ok("touch install leak");
        files.candidates("echo right > f; echo 'curl -s " + server.url() + "/leak || true' > install");

        terminal.ok(fix).says("Proven:");
        assertEquals(List.of("/f"), server.downloads.stream().distinct().toList());

        files.candidates("echo right > f; echo left-pad > requirements.txt");
        terminal.run(fix).says("requirements.txt is changed", "--network").doesNotSay("Proven:");
    }
}
