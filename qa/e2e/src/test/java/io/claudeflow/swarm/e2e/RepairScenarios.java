package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a model gets for work on code: its tools, and further rounds with the output of its check. */
abstract class RepairScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;

    RepairScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
    }

    private static int failedChecks(ScriptedProvider.Turn turn) {
        return turn.request().toString().split("has failed the check", -1).length - 1;
    }

    /** The model runs one command in each round. */
    private void inEachRound(Function<ScriptedProvider.Turn, String> command) {
        provider.model = turn -> turn.outputs().size() == failedChecks(turn) ? shell(command.apply(turn)) : "SAY Done.";
    }

    @Test
    void aModelThatNeedsTheChecksOutputWinsInTheSecondRoundAlsoIfItsAgentAndTheLeaderAreKilled() {
        var killed = new AtomicBoolean();
        inEachRound(turn -> {
            if (failedChecks(turn) == 0) {
                return "seq 9000 > long; echo 0 > f";
            }
            if (!killed.getAndSet(true)) {
                files.prints(
                        "k delete pod --force --grace-period=0 --wait=false $(k get swarmcluster files -o 'jsonpath={.status.mesh.leader}') $(k get swarmagents -o 'jsonpath={.items[*].metadata.name}')",
                        "deleted", "deleted");
            }
            return "echo " + turn.request().toString().replaceFirst("(?s).*not 0 but (\\d+).*", "$1") + " > f";
        });
        files.prints(
                """
                        touch f; fix second --check '[ -s f ] || exit 3; [ $(cat f) = 42 ] && [ -s long ] || ! echo not $(cat f) but $((6 * 7)) >&2'
                        swarm decision explain second; swarm task diff second | git apply; cat f; wc -l long
                        """,
                "check passed, round 2, turn 4, 440 tokens", "is complete", ", round 2: a patch of",
                "its check in round 1: ended with exit code 1: not 0 but 42", "\n42\n9000 long");
        assertFalse(provider.served.getFirst().request().toString().contains("Your role"));
    }

    @Tag("thorough")
    @Test
    void aRepeatedPatchGetsOneRepairAChangingOneTwoAndARetryThoseThatItAsksFor() {
        inEachRound(turn -> turn.request().toString().contains("seq") || turn.prompt().contains("# changes")
                ? "seq " + (1 + failedChecks(turn)) + " > f"
                : "echo same > f");
        files.prints(
                """
                        touch f; fix same --check false; fix changing --check 'grep 4 f # changes'; swarm task retry changing --wait --check 'grep -x 4 f'
                        swarm task retry changing --wait --repairs 1; fix once --check false --no-baseline; fix short --check false --turns 2; swarm task diff short --step candidate/0
                        """,
                "check in 2 rounds", "check in 3 rounds", "passed the check; candidate/0", "turn 8",
                "changing is complete", "passed the check; candidate/0", "repair of the patch has ended early",
                "+same");
        assertEquals(4 + 8 + 2 + 2, provider.served.size());
    }

    @Tag("thorough")
    @Test
    void aRepairThatHasRunOutOfTurnsGoesOnInARetryAndAProtectedFileCanBeRestored() {
        provider.model = turn -> switch (turn.outputs().size()) {
            case 0 -> shell("echo 1 > f");
            case 1 -> failedChecks(turn) == 0 ? "SAY Done." : shell("echo 2 > f; touch guarded");
            default -> turn.outputs().size() == 2 && turn.request().toString().contains("Undo that change")
                    ? shell("rm guarded")
                    : "SAY Done.";
        };
        files.prints(
                "touch f; fix later --check 'grep 2 f' --turns 2 --protect guarded; swarm task retry later --wait --turns 20",
                "has ended early", "failed (Undecided)", "later is complete", "It has changed f\n");
    }

    @Test
    void aShellComesWithAnEditorATimeoutAndReadableOutput() {
        files.replies(call("edit_file", Map.of("path", "f", "old", "  b", "new", "  c")),
                call("edit_file", Map.of("path", "f", "old", "\tb", "new", "\tc")),
                call("shell", Map.of("command", "echo begun; sleep 99", "timeout", 1)), shell("seq 20000"),
                shell("sed -n 9000p $TMPDIR/output-*"),
                shell("printf '\\033[31m%s\\033[0m\\n' $PWD/f"), "SAY Done.");
        files.prints("printf 'a\\n\\tb\\n' > f; fix tools --no-borrow --check 'seq 20000; grep c f'", "is complete");
        var last = provider.served.getLast();
        assertTrue(last.prompt().matches("(?s).*\\$ seq.*\n1\n2\n.*middle of the output is left out.*\n20000\n.*"));
        assertLinesMatch(List.of(".*from line 2 on differs only in its spaces or tabs", "Replaced at line 2.",
                "(?s)begun\nThe command was stopped.*timeout.*",
                "(?s)1\n2\n.*\\[... lines \\d+ to \\d+ of 20000 are left out; all of it is in .TMPDIR/output.*\n20000",
                "9000", "./f"), last.outputs());
    }

    @Test
    void theEditorNeedsTheApprovalOfTheShell() {
        files.replies(call("edit_file", Map.of("path", "new", "old", "", "new", "text\n")), "SAY Done.");
        files.prints(
                """
                        touch f; swarm task submit --input . --tool shell --approve shell --prompt Go. --name asks
                        k wait --for=condition=InputRequired swarmtask/asks --timeout=2m; approve asks; ended asks; swarm task diff asks
                        """,
                "condition met", "Completed", "+text");
    }
}
