package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

    UserFilesIT(LocalSwarm swarm) throws IOException {
        this.swarm = swarm;
        files = new FilesSwarm(InetAddress.getLoopbackAddress(), swarm::bash);
        provider = files.provider;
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
        PullRequests() {
            super(files);
        }
    }

    @Nested
    class Borrowing extends BorrowingScenarios {
        Borrowing() {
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
        files.prints("""
                echo intact > marker; touch f
                swarm task submit --wait --input f --tool shell --tool tasks --prompt Go.
                swarm task submit --wait --sandbox --retries 0 - <<<"ln -s $PWD/marker \\$SWARM_RESULT_FILE"
                swarm task submit --wait --input f --prompt Child --check '%s'
                swarm task submit --wait --tool shell --prompt Child | grep -c intact
                swarm task submit --wait -- true; cat marker
                """.formatted(blind), "shell is blind", "child is blind", "is complete",
                "not followed out of a sandbox", "is complete", "can read and change all your files", "\n1\n",
                "where the swarm was started", "intact");
    }

    @Tag("thorough")
    @Test
    void anInputOverTheLimitNamesItsLargestFolder() {
        files.prints("mkdir videos; head -c 70M /dev/urandom > videos/a; swarm task submit --input . --prompt Go.",
                "more than 64 MiB", "videos/ (70.0 MiB)");
    }

    /** {@code need_coding_clis} of .ci/programs puts them on the PATH. */
    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"claude, Bash, command", "codex, exec_command, cmd"})
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_CODING_CLIS", matches = ".+")
    void aCodingCliGivesAPatch(String program, String tool, String argument) {
        files.replies(call(tool, Map.of(argument, "echo right > f")), "SAY Fixed.");
        files.prints("echo wrong > f\n" + FilesSwarm.documented("--name " + program) + "swarm task diff " + program,
                "Fixed.",
                "-wrong\n+right\n");
    }

    @Tag("thorough")
    @Test
    void checksWithAFixedPortPassBesideACandidatesServer() throws IOException {
        var bind = server();
        files.candidates("echo 1 > f; sleep 1", "echo 22 > f; sleep 1", "echo 1 > f; " + bind.formatted(3));
        Files.writeString(files.folder().resolve("serve"), bind.formatted(1));
        files.prints(
                "fix ports --candidates 3 --no-baseline --check 'bash serve'; swarm decision explain ports | grep -c 'check failed'",
                "is complete", "\n0\n");
    }

    @Test
    void aPromptTakesStandardInputAndAnInterruptedWaitSaysHowToCancel() {
        provider.model = turn -> "SAY <" + turn.prompt() + ">";
        files.prints(
                """
                        ask() { echo diff | swarm task submit --wait "$@"; }; ask --prompt Describe; ask --prompt Describe --stdin --turns 1 --tokens 999; ask --prompt -
                        swarm task submit --wait --name=interrupted --type nobody -- true 2> log &
                        until grep -qs Pending log; do sleep 0.1; done; pkill -f '^[^ ]*java .*--name=interrupted'; wait; cat log; swarm task cancel interrupted
                        """,
                "--stdin appends it", "<Describe>", "<Describe\n\ndiff>", "<diff>",
                "To stop it: swarm task cancel interrupted -n files");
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
        files.prints("fix endless --candidates 3 --no-baseline --check 'bash serve' --wait-timeout 10s",
                "has not ended");
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> files.prints("k get swarmtask endless",
                        "2 of 3 candidates passed the check, and 1 was stopped"));
    }
}
