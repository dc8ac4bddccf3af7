package io.claudeflow.swarm.cli.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.cli.CapturedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FixCommandTest {
    private final CapturedShell shell;

    FixCommandTest(@TempDir Path home) throws IOException {
        var project = Files.createDirectory(home.resolve("project"));
        Files.writeString(project.resolve("cart.py"), "total = 0\n");
        shell = new CapturedShell(project, Map.of("HOME", home.toString()));
    }

    private List<String> vote(String... options) {
        var words = Stream.concat(Stream.of("fix", "false", "--dry-run"), Stream.of(options)).toArray(String[]::new);
        assertEquals(0, shell.run(words), shell.err());
        return shell.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("(candidates|inTurn|parts|patchReview|repairs|requireProof):.*"))
                .toList();
    }

    @Test
    void candidatesTakeTurnsByDefaultAndTheSwarmChoosesTheirNumber() {
        assertEquals(List.of("inTurn: true"), vote());
        assertEquals(List.of("candidates: 2", "inTurn: true", "patchReview: false", "repairs: 0", "requireProof: true"),
                vote("--in-turn", "--candidates=2", "--no-patch-review", "--repairs=0", "--require-proof"));
    }

    @Test
    void partsNeedCandidatesThatTakeTurnsAndABaseline() {
        assertEquals(List.of("inTurn: true", "parts: 4"), vote("--parts=4"));
        assertEquals(List.of("parts: 1"), vote("--at-once", "--parts=1"));
        refuses("--parts may be 1 to 64", "fix", "false", "--parts=0");
        refuses("--parts may be 1 to 64", "fix", "false", "--parts=65");
        refuses("--parts does not go with --at-once", "fix", "false", "--parts=4", "--at-once");
        refuses("--parts needs --in-turn", "task", "submit", "--input=.", "--check=false", "--parts=4",
                "--prompt=Fix it.");
    }

    @Test
    void aMissingCheckIsExplainedWithTheTestCommandOfTheProject() throws IOException {
        refuses("give your test command before the options", "fix", "--prompt=Why?");

        Files.writeString(shell.context().directory().resolve("go.mod"), "module shop\n");

        refuses("begin the command with: swarm fix 'go test ./...'", "fix", "--prompt", "-");
        refuses("give your test command before the options", "fix", "--repo=https://git.example.com/acme/shop");
    }

    @Test
    void aVoteAtOnceHasNoFieldThatAnEarlierReleaseLacks() {
        assertEquals(List.of(), vote("--at-once", "--no-patch-review"));
    }

    @Test
    void optionsThatContradictEachOtherAreRefused() {
        refuses("--in-turn does not go with --at-once", "fix", "false", "--in-turn", "--at-once");
        refuses("--in-turn needs --input or --repo", "task", "submit", "--in-turn", "--prompt=Why?");
        refuses("--no-patch-review needs --in-turn", "task", "submit", "--input=.", "--no-patch-review",
                "--prompt=Why?");
    }

    @Test
    void modelsThatGetNoTurnAreNamed() {
        var _ = vote("--candidates=1", "--model=openai/cheap", "--model=openai/strong");
        assertTrue(shell.err().contains("no turn for openai/strong after openai/cheap"), shell.err());

        for (var enough : List.of("--candidates=2", "--in-turn")) {
            var _ = vote(enough, "--model=openai/cheap", "--model=openai/strong");
            assertFalse(shell.err().contains("no turn"), shell.err());
        }
    }

    @Test
    void everyCommandExplainsACostThatIsNoNumber() {
        for (var command : List.of("fix false", "extract a.txt", "task submit", "task retry t")) {
            for (var amount : List.of("$1", "0,50", "NaN", "")) {
                refuses("'--max-cost': '" + amount + "' is not an amount",
                        Stream.concat(Stream.of(command.split(" ")), Stream.of("--max-cost", amount))
                                .toArray(String[]::new));
            }
        }
    }

    private void refuses(String sentence, String... words) {
        assertEquals(2, shell.run(words));
        assertTrue(shell.err().contains(sentence), shell.err());
    }
}
