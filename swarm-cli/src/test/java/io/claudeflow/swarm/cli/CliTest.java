package io.claudeflow.swarm.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.Lifetime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CliTest {
    @TempDir
    private Path folder = Path.of("");
    private CapturedShell shell = new CapturedShell(folder, Map.of());

    @BeforeEach
    void atHome() {
        shell = new CapturedShell(folder, Map.of("HOME", folder.toString()));
    }

    private void fails(int exitCode, String sentence, String... arguments) {
        int exit = shell.run(arguments);
        assertAll(() -> assertEquals(exitCode, exit), () -> assertEquals(sentence + "\n", shell.err()),
                () -> assertEquals("", shell.out()));
    }

    @Test
    void aCommandThatIsAMethodGetsTheArgumentsBetweenAndAfterItsMixins() {
        fails(2, "swarm: give either a VALUE or --file FILE, not both", "memory", "put", "a/b", "1", "-f", "x");
        fails(2, "swarm: x.onnx cannot be read: there is no such file", "model", "push", "m", "x.onnx", "-n", "other");
        fails(2, "swarm: t.csv cannot be read: there is no such file", "autoscale", "simulate", "--delay", "1s",
                "--decimal", "point", "--trace", "t.csv");
        fails(2, "swarm: 'a!' is not the id of a backup; see: swarm backup list", "backup", "delete", "a", "a!");
        fails(2, "swarm: --runbook-url cannot contain {{", "monitoring", "rules", "--runbook-url", "{{");
        fails(2, "swarm: name a decision's id, or a file with -f", "decision", "recount", "--export");
    }

    @Test
    void wrongWordsAreOneSentenceAndExitCode2() {
        fails(2, "swarm: there is no command 'gett'; did you mean get?; see: swarm --help", "gett");
        fails(2, "swarm: there is no option '--foo'; see: swarm get --help", "get", "pods", "--foo");
        fails(2, "swarm: there is nothing to do with 'x'; see: swarm version --help", "version", "x");
        fails(2, "swarm: Missing required option: '--replicas=N'; see: swarm scale --help", "scale", "swc/x");
        fails(2, "swarm: Invalid value for option '--output': 'xml' is not allowed: use table, wide, json, yaml, name; see: "
                + "swarm get --help", "get", "swc", "-o", "xml");
        fails(2, "swarm: Invalid value for option '--timeout': '5x' is not allowed: a duration is a number and a unit of ms, "
                + "s, m, h or d, for example 30s; see: swarm delete --help", "delete", "swc/x", "--timeout", "5x");
        fails(2, "swarm: --swarm 'No!' is not allowed: use at most 40 lower-case letters, digits and hyphens, for example "
                + "'local'", "get", "swc", "--swarm", "No!");
        fails(2, "swarm: name exactly one object, for example swarmcluster/research-swarm", "scale", "swc",
                "--replicas=2");
        fails(2, "swarm: --kubeconfig names " + folder.resolve("none")
                + ", which cannot be read; name a kubeconfig, or "
                + "leave it out to talk to the local swarm", "status", "--kubeconfig", "none");
    }

    @Test
    void anOptionThatAJobLacksGetsAHintThatWorksThere() {
        fails(2, "swarm: swarm fix has no option --wait; it always waits, so leave that out", "fix", "true", "--wait");
        fails(2, "swarm: swarm extract has no option --env; it runs no commands, so leave that out; for the provider's"
                + " key, use --key-env NAME", "extract", "a.pdf", "--env=A=secret");
        fails(2, "swarm: swarm extract has no option --raw; swarm task submit has it, and its --help shows how to do"
                + " the same work there", "extract", "a.pdf", "--raw");
        fails(2, "swarm: --borrow-path and --env do not go with --no-borrow; remove one of them", "fix", "true",
                "--env",
                "A", "--no-borrow");
    }

    @ParameterizedTest
    @CsvSource({"task diff a,STORED_DATA,STORED_DATA", "status,STORED_DATA,STORED_DATA",
        "task wait a,WHOLE_SWARM,WHOLE_SWARM", "task submit --wait a.sh,WHOLE_SWARM,WHOLE_SWARM",
        "task submit a.sh,WHOLE_SWARM,NOTHING", "endpoint memory,WHOLE_SWARM,NOTHING", "fix true,NOTHING,NOTHING",
        "down,NOTHING,NOTHING", "version,NOTHING,NOTHING"})
    void aCommandWakesWhatItNeeds(String command, Wakeup.Need usually, Wakeup.Need inCi) {
        var context = new CommandContext(Terminal.ofProcess(Map.of()), Map.of(), folder);
        var typed = Cli.commandLine(context)
                .parseArgs(command.split(" "))
                .asCommandLineList()
                .getLast()
                .getParseResult();

        assertEquals(List.of(usually, inCi), List.of(Wakeup.need(typed, false), Wakeup.need(typed, true)));
    }

    @Test
    void downSucceedsForASwarmThatHasStoppedByItself() throws IOException {
        var data = Files.createDirectories(folder.resolve("data"));
        Lifetime.WITH_COMMANDS.write(new DataDirectory(data, ""));

        assertEquals(0, shell.run("down", "--data-dir", "data"));
        assertEquals("the swarm in " + data + " has already stopped. Its state is kept.\n", shell.out());
    }

    @Test
    void whereNoSwarmRunsTheExitCodeIs3() {
        var sentence = "swarm: no local swarm runs in " + folder.resolve(".local/state/swarm/");
        fails(3, sentence + "/local; start it with: swarm up", "get", "swc");
        fails(3, sentence + "/local; start it with: swarm up", "status");
        fails(3, sentence + "/other; start it with: swarm up --swarm other", "status", "--swarm", "other");
        fails(3, "swarm: no local swarm runs in " + folder.resolve("d") + "; start it with: swarm up --data-dir d",
                "status",
                "--data-dir", "d");
        fails(3, sentence + "/local", "down");
        fails(3, "swarm: no local swarm runs in " + folder.resolve("my files")
                + "; start it with: swarm up --data-dir 'my files'", "get", "swc", "-n", "x", "--data-dir", "my files");
    }

    @Test
    void filesAreReadBeforeAnythingIsAsked() {
        fails(2, "swarm: no.yaml does not exist (looked for " + folder.resolve("no.yaml") + "); check the path",
                "apply", "-f",
                "no.yaml");
        fails(2, "swarm: no.sh is not a file (looked for " + folder.resolve("no.sh")
                + "); name a script file, or put -- before a command", "task", "submit", "no.sh");
        fails(2, "swarm: --param a is given twice; say it once", "task", "submit", "--param", "a=1", "--param", "a=2",
                "--", "env");
        fails(2, "swarm: more than one script file was named (wc README.md); for a command with arguments put -- before it",
                "task", "submit", "wc", "README.md");
    }

    @Test
    void helpAndCompletionNameEveryCommand() {
        assertEquals(0, shell.run("--help"));
        var help = shell.out();
        assertEquals(0, shell.run("completion", "zsh"));
        var completion = shell.out();
        Cli.commandLine(shell.context()).getSubcommands().forEach((name, command) -> {
            boolean shown = !command.getCommandSpec().usageMessage().hidden();
            assertEquals(shown, help.contains("\n  " + name + " "), name);
            assertTrue(!shown || completion.contains(name), name);
        });
    }

    @Test
    void everyCommandHasHelpWithExitCodes() {
        Cli.commandLine(shell.context()).getSubcommands().forEach((name, command) -> {
            assertEquals(name, command.getCommandSpec().name());
            assertEquals(0, shell.run(name, "--help"), name);
            assertTrue(shell.out().contains("Exit codes:"), name);
        });
    }

    @Test
    void versionIsTheBuilds() {
        assertEquals(0, shell.run("version"));
        assertTrue(shell.out().matches("swarm [0-9]+\\.[0-9]+\\.[0-9]+\\S*, Java 25.*\\R"), shell.out());
    }

    @Test
    void aConnectionThatIsRefusedIsASentence() throws Exception {
        Files.writeString(folder.resolve("kc"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: a, cluster: {server: "https://127.0.0.1:1"}}]
                users: [{name: a, user: {token: t}}]
                contexts: [{name: a, context: {cluster: a, user: a}}]
                current-context: a
                """);
        fails(3, "swarm: the API server of " + folder.resolve("kc")
                + " does not answer; is it running? For a local swarm: swarm up", "get", "swc", "--kubeconfig", "kc");
    }
}
