package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.jobs.fix.FixJob;
import io.claudeflow.swarm.jobs.fix.FixOutcome;
import io.claudeflow.swarm.jobs.fix.FixPatch;
import io.claudeflow.swarm.jobs.fix.FixRequest;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the suites that share a {@link FilesSwarm} on a local swarm. Its own tests are about what only a local swarm has, such as its sandbox. */
@OnSharedSwarm
@Tag("fault")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserFilesIT {
    private final LocalSwarm swarm;
    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    UserFilesIT(LocalSwarm swarm) throws IOException {
        this.swarm = swarm;
        files = new FilesSwarm(InetAddress.getLoopbackAddress(), swarm::bash);
        provider = files.provider;
        terminal = files.terminal;
    }

    @BeforeAll
    void start() {
        files.start();
    }

    @BeforeEach
    void beginTest(@TempDir Path folder) {
        files.beginTest(folder);
    }

    @AfterEach
    void endTest() {
        files.endTest();
    }

    @AfterAll
    void stop() throws IOException {
        files.close();
    }

    @Nested
    class UserFiles extends UserFilesScenarios {
        UserFiles() {
            super(files);
        }
    }

    @Nested
    class Fixes extends FixScenarios {
        Fixes() {
            super(files);
        }

        @Test
        void aProgramGetsAndAppliesAPatchThroughTheLibraryAlone() throws Exception {
            var messages = new CopyOnWriteArrayList<String>();
            var caller = Caller.of(new Listener() {
                @Override
                public void say(String message) {
                    messages.add(message);
                }

                @Override
                public void warn(String warning) {
                    messages.add(warning);
                }
            }, Map.of("HOME", files.folder().resolveSibling("no-home").toString()), files.folder());
            var request = new FixRequest.Builder();
            request.check = "grep -q right f";
            request.candidates = 1;
            var source = SwarmSource.running(new SwarmSelection(swarm.kubeconfig(), null, null, "files", null));

            try (var runner = new JobRunner(caller, source)) {
                var outcome = FixJob.of(request.build(), caller).run(runner, Duration.ofMinutes(3));
                try (var patch = FixPatch.download(assertInstanceOf(FixOutcome.Patch.class, outcome))) {
                    assertEquals(List.of("f"), patch.files());
                    assertEquals("wrong", terminal.value("cat f"));
                    patch.apply(caller.listener());
                }
            }

            assertEquals("right", terminal.value("cat f"));
            assertTrue(messages.stream().anyMatch(message -> message.startsWith("Proven:")), messages::toString);
        }

        @Tag("thorough")
        @Test
        void aVariableIsMaskedUnlessItsValueIsAWordOfTheCode() {
            files.terminal.ok("echo 'def total(price, quantity)' > total.py");
            files.candidates("cat total.py; echo \"<$PASS>\"; echo right > f");

            files.terminal.ok(
                    "MODE=quantity PASS=swordfish swarm fix 'grep -q right f' --candidates 1 --env MODE --env PASS")
                    .says("not masked: the value of MODE,");

            var request = files.provider.served.get(1).request().toString();
            assertTrue(request.contains("total(price, quantity)"), request);
            assertTrue(request.contains("<***>"), request);
        }
    }

    @Nested
    class Corrections extends CorrectionScenarios {
        Corrections() {
            super(files);
        }
    }

    @Nested
    class Sums extends SumScenarios {
        Sums() {
            super(files);
        }
    }

    @Nested
    class Photos extends PhotoScenarios {
        Photos() {
            super(files, swarm.dataDirectory().resolveSibling("recognition").toString(), "");
        }
    }

    @Nested
    class Divisions extends DivisionScenarios {
        Divisions() {
            super(files);
        }
    }

    @Nested
    class Turns extends TurnScenarios {
        Turns() {
            super(files);
        }
    }

    @Nested
    class Merges extends MergeScenarios {
        Merges() {
            super(files);
        }
    }

    @Nested
    class Proofs extends ProofScenarios {
        Proofs() {
            super(files);
        }
    }

    @Nested
    class Checks extends CheckScenarios {
        Checks() {
            super(files);
        }
    }

    @Nested
    class Retries extends RetryScenarios {
        Retries() {
            super(files);
        }
    }

    @Nested
    class Repairs extends RepairScenarios {
        Repairs() {
            super(files);
        }
    }

    @Nested
    class PullRequests extends PullRequestScenarios {
        PullRequests() throws IOException {
            super(files);
        }
    }

    @Nested
    class Issues extends IssueScenarios {
        Issues() throws IOException {
            super(files);
        }
    }

    @Nested
    class Reviews extends ReviewScenarios {
        Reviews() throws IOException {
            super(files);
        }
    }

    @Nested
    class Secrets extends SecretScenarios {
        Secrets() {
            super(UserFilesIT.this.files);
        }

        @Override
        boolean isLocal() {
            return true;
        }
    }

    @Nested
    class Models extends ModelScenarios {
        Models() throws IOException {
            super(UserFilesIT.this.files);
        }

        @Override
        boolean isLocal() {
            return true;
        }
    }

    @Nested
    class Borrowing extends BorrowingScenarios {
        Borrowing() {
            super(files);
        }
    }

    @Nested
    class Network extends NetworkScenarios {
        Network() {
            super(files);
        }
    }

    @Test
    void aShellItsCheckAndItsTasksSeeNeitherTheUsersFilesNorTheSwarms() {
        var marker = files.folder().resolve("marker");
        var blind = "! cat " + marker + " && ! cat " + swarm.kubeconfig() + " && test -z $SWARM_TOKEN_FILE";
        provider.model = turn -> turn.prompt().startsWith("Child")
                ? turn.outputs().isEmpty()
                        ? shell(blind + " && echo child is blind")
                        : "SAY " + turn.outputs().getLast()
                : switch (turn.outputs().size()) {
                    case 0 -> shell(blind + " && echo shell is blind; echo changed > " + marker);
                    case 1 -> call("run_tasks", Map.of("tasks", List.of(Map.of("task", "Child"))));
                    default -> "SAY " + String.join("\n", turn.outputs());
                };
        terminal.ok("echo intact > marker; touch f");

        terminal.run("swarm task submit --wait --input f --tool shell --tool tasks --prompt Go.")
                .says("shell is blind", "child is blind", "is complete");
        terminal.run("swarm task submit --wait --sandbox --retries 0 - <<<'ln -s " + marker + " $SWARM_RESULT_FILE'")
                .says("not followed out of a sandbox");
        terminal.run("swarm task submit --wait --input f --prompt Child --check '" + blind + "'").says("is complete");

        terminal.ok("swarm task submit --wait --tool shell --prompt Go. --tool tasks").says("shell is blind");
        terminal.ok("swarm task submit --wait --no-sandbox --tool shell --prompt Child > answer");
        assertEquals(1, terminal.file("answer").lines().filter(line -> line.contains("intact")).count(),
                "a shell without a sandbox reads the user's file");
        terminal.run("swarm task submit --wait -- true").says("where the swarm was started");
        assertEquals("intact\n", terminal.file("marker"), "no task has changed the user's file");
    }

    @Tag("thorough")
    @Test
    void anInputOverTheLimitNamesItsLargestFolder() {
        terminal.ok("mkdir videos; dd of=videos/a bs=1048576 seek=9216 count=0");
        terminal.run("swarm task submit --input . --prompt Go.").says("at most 8 GiB", "videos/ (9216.0 MiB)");
    }

    /** {@code need_coding_clis} of .ci/programs puts them on the PATH. */
    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"Claude Code, claude, Bash, command", "Codex, codex, exec_command, cmd"})
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_CODING_CLIS", matches = ".+")
    void aCodingCliGivesAPatch(String heading, String program, String tool, String argument) {
        files.replies(call(tool, Map.of(argument, "echo right > f")), "SAY Fixed.");
        terminal.ok("echo wrong > f");
        terminal.run(ShellBlock.under("docs/guides/claude-code-and-codex.md", heading)).says("Fixed.");
        terminal.run("swarm task diff " + program).says("-wrong\n+right\n");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"no-network", "network"})
    void checksWithAFixedPortPassBesideACandidatesServer(String network) throws IOException {
        var bind = server();
        files.candidates("echo 1 > f; sleep 1", "echo 22 > f; sleep 1", "echo 1 > f; " + bind.formatted(3));
        Files.writeString(files.folder().resolve("serve"), bind.formatted(1));
        terminal.run("fix %1$s --%1$s --candidates 3 --no-baseline --check 'bash serve'".formatted(network))
                .says("is complete");
        terminal.ok("swarm decision explain " + network).doesNotSay("check failed");
    }

    @Test
    void aPromptTakesStandardInputAndAnInterruptedWaitSaysHowToCancel() {
        provider.model = turn -> "SAY <" + turn.prompt() + ">";
        var ask = "echo diff | swarm task submit --wait ";
        terminal.run(ask + "--prompt Describe").says("--stdin appends it", "<Describe>");
        terminal.run(ask + "--prompt Describe --stdin --turns 1 --tokens 999").says("<Describe\n\ndiff>");
        terminal.run(ask + "--prompt -").says("<diff>");

        // The function swarm would run in a subshell, which would get the signal instead of the command.
        terminal.run("""
                "${java[@]}" task submit -n files --wait --name=interrupted --type nobody -- true 2> log &
                until grep -qs Pending log; do sleep 0.1; done; kill $!; wait
                """);
        terminal.stdout("cat log").says("To stop it: swarm task cancel interrupted -n files");
        terminal.ok("swarm task cancel interrupted");
    }

    /** A command that keeps one port for %d seconds. */
    private static String server() throws IOException {
        try (var free = new ServerSocket(0)) {
            return "python3 -c \"import socket, time; s = socket.create_server(('127.0.0.1', " + free.getLocalPort()
                    + ")); time.sleep(%d)\"";
        }
    }

    @Test
    @Tag("thorough")
    void aCheckThatKeepsThePortForEverGivesWay() throws IOException {
        files.candidates("echo 9999 > f", "sleep 5; echo 0 > f", "sleep 5; echo 0 > f");
        Files.writeString(files.folder().resolve("serve"), server().replace("%d", "$(cat f)"));
        terminal.run("fix endless --network --candidates 3 --no-baseline --check 'bash serve' --wait-timeout 10s")
                .says("has not ended");
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> terminal.run("k get swarmtask endless")
                        .says("2 of 3 candidates passed the check, and 1 was stopped"));
    }
}
