package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Candidates that take turns, and the verdicts on patches that only get past the check. */
abstract class TurnScenarios {
    private static final String CHECK = "swarm fix 'python3 -m unittest' ";
    private static final String FIX = "sed -i 's/price + quantity/price * quantity/' cart.py";
    private static final String SPECIAL_CASE = "sed -i 's/return price/return 12 if price == 4 else price/' cart.py";
    private static final String COMMENT = "echo '# A comment.' >> cart.py";

    private final FilesSwarm files;
    private final Terminal terminal;

    TurnScenarios(FilesSwarm files) {
        this.files = files;
        terminal = files.terminal;
    }

    @BeforeEach
    void writeProject() {
        terminal.ok("""
                printf 'def total(price, quantity):\\n    return price + quantity\\n' > cart.py
                cat > test_cart.py <<EOF
                import unittest
                from cart import total

                class CartTest(unittest.TestCase):
                    def test_total(self):
                        self.assertEqual(total(4, 3), 12)
                EOF
                echo __pycache__ > .gitignore
                """);
    }

    /** Each candidate runs the next of these commands. */
    private void turns(String... commands) {
        var next = new AtomicInteger();
        files.provider.model = turn -> turn.outputs().isEmpty()
                ? shell(commands[next.getAndIncrement() % commands.length])
                : "SAY Done.";
    }

    @Test
    void aSpecialCaseGetsAnObjectionWhichTheNextCandidateReads() {
        turns(SPECIAL_CASE, FIX);
        files.provider.reviewer = turn -> turn.prompt().contains("+    return 12 if")
                ? ScriptedProvider.review(true, "It returns 12 for the price of the test.")
                : ScriptedProvider.ACCEPTING.apply(turn);

        terminal.ok(CHECK + "--apply").says("the reviewer objects: It returns 12", "Proven:");

        assertTrue(terminal.file("cart.py").contains("return price * quantity"));
        var served = files.provider.served;
        assertEquals(6, served.size(), "two conversations of two calls, and two reviews");
        assertTrue(served.get(3).prompt().matches("(?s).*changed cart.py.*objects: It returns 12.*concluded: Done.*"),
                served.get(3).prompt());
        assertFalse(served.get(0).request().at("/messages/0").equals(served.get(3).request().at("/messages/0")),
                "a model that repeats gets another pattern");
    }

    @Tag("thorough")
    @Test
    void aLongPatchIsReviewedInPiecesWithoutItsSecrets() {
        terminal.ok("printf 'port = 1\\npassword = \"hunter2Xk9fQ7zL\"\\n' > settings.ini");
        var longPatch = "; seq -f 'line %g of a table' 9000 > table.txt; sed -i 's/port = 1/port = 2/' settings.ini";
        turns(FIX + longPatch + "; sed -i '8000s/$/ evades/' table.txt", FIX + longPatch);
        files.provider.reviewer = turn -> turn.prompt().contains("table evades")
                ? ScriptedProvider.review(true, "Line 8000 evades the check.")
                : ScriptedProvider.ACCEPTING.apply(turn);

        terminal.ok(CHECK + "--apply")
                .says("the reviewer objects: Line 8000 evades", "Proven:")
                .doesNotSay("saw only a part")
                .doesNotSay("warning: review");

        var reviews = files.provider.served.stream()
                .filter(ScriptedProvider.Turn::isReview)
                .map(ScriptedProvider.Turn::prompt)
                .toList();
        assertEquals(2 * 9_000,
                reviews.stream().flatMap(String::lines).filter(line -> line.startsWith("+line ")).count());
        assertTrue(reviews.stream().anyMatch(prompt -> prompt.contains("+port = 2")));
        assertFalse(reviews.stream().anyMatch(prompt -> prompt.contains("hunter2")));
    }

    @Test
    void progressGoesFromTurnToTurnAndIsOfferedAsUnfinished() {
        terminal.ok("seq -f 'WRONG number %g' 900 | sed '450s/.*/WRONG in the middle/' > notes.txt");
        turns("wc -l < $SWARM_CHECK_OUTPUT; sed -i '1,800s/WRONG/done/' notes.txt",
                "wc -l < $SWARM_CHECK_OUTPUT; sed -i '801,890s/WRONG/done/' notes.txt");

        terminal.exitsWith(1, "swarm fix '! grep -Hn WRONG notes.txt' --candidates 2 --repairs 0 --apply 2> said.txt");

        var served = files.provider.served;
        assertEquals(4, served.size(), "two conversations of two calls");
        assertTrue(served.get(0).prompt().contains("1 × notes.txt:450:WRONG in the middle"), served.get(0).prompt());
        assertEquals(List.of("900", "100"),
                List.of(served.get(1).outputs().getLast().strip(), served.get(3).outputs().getLast().strip()));
        terminal.ok("cat said.txt").says("left out: said.txt", "had 900 findings before, and still fails with 10");
        terminal.ok(
                """
                        test $(grep -c WRONG notes.txt) = 900
                        swarm $(grep 'say yes with: .* --apply --yes$' said.txt | grep -o 'task diff [^ ]* --step candidate/1') --apply --yes
                        test $(grep -c WRONG notes.txt) = 10
                        """);
    }

    @Tag("thorough")
    @Test
    void theBestRoundOutlivesARepairThatIsWorseAndOneThatIsCutOff() {
        terminal.ok("seq -f 'WRONG number %g' 130 > notes.txt");
        files.provider.reviewer = _ -> "SAY {\"reason\": \"The earlier files were better.\", \"objects\": true}";
        files.provider.model = turn -> {
            boolean repairs = turn.request().toString().contains("(This was attempt");
            if (turn.outputs().size() > (repairs ? 1 : 0)) {
                return "SAY Done.";
            }
            if (!turn.prompt().contains("the best round of attempt 1")) {
                return shell(
                        repairs ? "sed -i '1,50s/done/WRONG/' notes.txt" : "sed -i '1,100s/WRONG/done/' notes.txt");
            }
            return repairs
                    ? "FAIL 400 refused"
                    : shell("echo $(grep -c WRONG notes.txt) $(wc -l < $SWARM_CHECK_OUTPUT); sed -i '101,120s/WRONG/done/' notes.txt");
        };

        terminal.exitsWith(1, "swarm fix '! grep -Hn WRONG notes.txt' --candidates 2 --repairs 1 --apply 2> said.txt");

        assertEquals("30 30", files.provider.served.getLast().outputs().getFirst().strip(),
                "the second candidate has the files of the first round, and the output of their check");
        terminal.ok("cat said.txt")
                .says("the reviewer sees no progress", "had 130 findings before, and still fails with 10");
        terminal.ok(
                "swarm $(grep 'say yes with' said.txt | grep -o 'task diff [^ ]* --step candidate/1-best') --apply --yes");
        assertEquals("10", terminal.value("grep -c WRONG notes.txt"));
    }

    @Test
    void aModelThatGivesUpIsPaidOnceAndItsReasonIsPrinted() {
        files.provider.model = _ -> "SAY The database is not running, so I changed nothing.";

        terminal.exitsWith(1, CHECK).says("The database is not running");
        assertEquals(2, files.provider.served.size(), "one answer, and one after the reminder");

        terminal.exitsWith(1, "swarm fix true --prompt 'Add a discount.' > fix.patch")
                .says("The database is not running");
        assertEquals("", terminal.file("fix.patch"));
    }

    @Tag("thorough")
    @Test
    void aCorrectedTestBeatsTwoComments() {
        terminal.ok("sed -i 's/, 12)/, 7)/' test_cart.py");
        turns(FIX + "; sed -i 's/, 7)/, 12)/' test_cart.py", COMMENT, COMMENT);

        terminal.ok(CHECK + "--at-once --repairs 0 --apply --prompt 'The test expects a wrong total.'")
                .says("Not proven: the patch corrects existing tests in test_cart.py",
                        "assertEqual(total(4, 3), 7)");

        assertTrue(terminal.file("cart.py").contains("return price * quantity"));
    }

    @Tag("thorough")
    @Test
    void aCheckThatFailsOnlyAtFirstIsFlaky() {
        var runs = new AtomicInteger();
        files.provider.model = turn -> turn.prompt().equals("run")
                ? runs.getAndIncrement() == 0 ? "FAIL 400 first" : "SAY passed"
                : turn.outputs().isEmpty() ? shell("echo note > README") : "SAY Done.";
        // The sandbox keeps no files between runs, so the provider counts them.
        terminal.ok("""
                cat > flaky.py <<EOF
                import urllib.request
                urllib.request.urlopen(urllib.request.Request("%s/chat/completions",
                    b'{"model": "m", "messages": [{"role": "user", "content": "run"}]}',
                    {"Authorization": "Bearer %s", "Content-Type": "application/json"}))
                EOF
                """.formatted(files.provider.endpoint(), ScriptedProvider.KEY));

        terminal.ok("swarm fix 'python3 flaky.py' --network")
                .says("Not proven: the check is flaky")
                .doesNotSay("Proven:");
    }

    @Tag("thorough")
    @Test
    void aFailureThatIsUnrelatedToThePromptIsNotTakenForItsProof() {
        var prompt = "--repairs 0 --candidates 1 --prompt 'A total must not be negative.'";
        var request = "sed -i 's/return \\(.*\\)/return max(0, \\1)/' cart.py; printf '"
                + "    def test_refund(self):\\n        self.assertEqual(total(-4, 1), 0)\\n' >> test_cart.py";

        turns(FIX);
        terminal.ok(CHECK + prompt).says("the failure may be unrelated to it");

        turns(FIX + "; " + request);
        terminal.ok(CHECK + prompt).says("Proven: the patch's tests in test_cart.py fail without its fix");

        turns(request);
        terminal.exitsWith(1, CHECK + prompt).says("adds the test test_refund, which passes", "--step candidate/0");
    }
}
