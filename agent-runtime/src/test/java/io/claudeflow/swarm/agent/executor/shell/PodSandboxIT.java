package io.claudeflow.swarm.agent.executor.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.agent.executor.Limits;
import io.claudeflow.swarm.agent.executor.StepInputs;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.script.LastActivity;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.sandbox.Landlock;
import io.claudeflow.swarm.sandbox.Volumes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has Landlock")
class PodSandboxIT {
    @TempDir
    Path root;
    private Vertx vertx;
    private final RunOutput output = new RunOutput(_ -> {});

    @BeforeEach
    void prepare(Vertx given) throws IOException {
        Assumptions.assumeTrue(Landlock.version() >= Landlock.MIN_VERSION, "this kernel has no Landlock");
        vertx = given;
        Files.writeString(root.resolve("token"), "secret");
        Files.writeString(Files.createDirectories(root.resolve("workspace/other")).resolve("file"), "secret");
        Files.createDirectory(root.resolve("volume"));
    }

    private String run(boolean sandbox, Map<String, String> variables, String script) {
        var outcome = outcome(sandbox, variables, script);
        assertEquals(StepOutcome.End.SUCCEEDED, outcome.end(), outcome::message);
        return outcome.value();
    }

    private StepOutcome outcome(boolean sandbox, Map<String, String> variables, String script) {
        var executor = new ShellExecutor(vertx,
                new ShellConfig(root.resolve("workspace"), "/usr/bin:/bin", "C.UTF-8", "coder", Optional.empty(),
                        Map.of(AgentVariables.SCRIPT_TOKEN_FILE, root + "/token", "ROOT", root.toString()),
                        new Volumes(Path.of("/"), List.of(root.resolve("volume"))), false, List.of(), Map.of(), null,
                        sandbox));
        executor.prepare().await();
        var inputs = new StepInputs(Optional::empty, Future.succeededFuture(List.of()), null, null, true);
        var request = Fixtures.stepRequest("task", "default", "uid", 1, "coder-0", script, variables, variables,
                new Limits(null, LastActivity.of(null), Duration.ZERO), 0, "",
                new ScriptApiAccess("http://127.0.0.1:1", "token"), inputs);
        return executor.start(request, new StepListener() {
            @Override
            public RunOutput output() {
                return output;
            }

            @Override
            public void lines(List<String> lines) {}

            @Override
            public void progress(int percent, String message) {}
        }).outcome().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cat $ROOT/token", "ln $ROOT/token link", "cat ../../other/file", "ls ../..",
        "touch ../../.swarm/bin/ls", "cat /proc/$PPID/environ",
        ": </proc/$PPID/mem", "cat /proc/$PPID/root$ROOT/token", "mv ../work ../tmp/moved"})
    void onlyTheSandboxForbids(String command) {
        var script = "(" + command + ") &>/dev/null && echo allowed || echo forbidden";
        assertEquals(List.of("forbidden", "allowed"),
                List.of(run(true, Map.of(), script), run(false, Map.of(), script)));
    }

    @Test
    void ordinaryWorkIsPossibleAndVariablesDoNotReachTheLauncher() {
        assertEquals("größe\n1", run(true, Map.of("JAVA_TOOL_OPTIONS", "-XX:NoSuchOption", "TEXT", "größe"), """
                set -e
                mkdir -p a/b; mv a "$TMPDIR"; rm -r "$TMPDIR/a"; touch ~/file "$ROOT/volume/file"
                swarm-agent --help >/dev/stderr
                { cat <(echo "$TEXT$SWARM_TOKEN_FILE"); grep -c 'SigBlk:.0*$' /proc/self/status; } >result
                mv result "$SWARM_RESULT_FILE"
                """));
    }

    @Test
    void theServersOfTestsAreReachedButNotTheProxy() throws IOException {
        Assumptions.assumeTrue(Landlock.version() >= Landlock.VERSION_WITH_PORTS, "this kernel filters no ports");
        try (var own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var script = "for port in %d %d; do (: </dev/tcp/127.0.0.1/$port) 2>&1 | grep -om 1 denied || echo open; done"
                    .formatted(own.getLocalPort(), proxy.getLocalPort());
            var variables = Map.of("HTTPS_PROXY", "http://127.0.0.1:" + proxy.getLocalPort());

            assertEquals("open\ndenied", run(true, variables, script));
            assertEquals("open\nopen", run(false, variables, script));
        }
    }

    @Test
    void aProcessWithoutTheGroupAndTheMarkerEndsWithItsStep() {
        var pid = run(true, Map.of(), "read -r pid < <(setsid env -i sh -c 'echo $$; exec sleep 600' 2>&-); echo $pid");
        Awaitility.await().until(() -> !Files.exists(Path.of("/proc", pid, "exe")));
    }

    /** The kernel refuses to give a file the rights of a folder. */
    @Test
    void aSandboxThatTheKernelRefusesIsNotAFailureOfTheScript() throws IOException {
        Files.delete(root.resolve("volume"));
        Files.createFile(root.resolve("volume"));
        var outcome = outcome(true, Map.of(), "true");
        assertEquals(StepOutcome.End.NOT_STARTED, outcome.end());
        assertTrue(outcome.message().contains("no sandbox can be made (the node refuses"), outcome::message);
    }
}
