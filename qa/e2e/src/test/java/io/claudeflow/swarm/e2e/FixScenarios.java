package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code swarm fix} in a script. */
abstract class FixScenarios {
    private static final String FIX = "swarm fix 'grep -q right f' --candidates 1";

    private final FilesSwarm files;
    private final Terminal terminal;

    FixScenarios(FilesSwarm files) {
        this.files = files;
        terminal = files.terminal;
    }

    private static String taskOf(String output) {
        return output.replaceFirst("(?s).*\ntask: (\\S+).*", "$1");
    }

    @BeforeEach
    void writeProject() {
        terminal.ok("echo wrong > f");
        files.candidates("echo right > f");
    }

    @Test
    void aFileWithACleanFilterIsFixed() {
        terminal.ok("commit; echo 'f filter=rot' > .gitattributes; git config filter.rot.clean 'tr a-z n-za-m'");

        terminal.ok("true | " + FIX + " --apply")
                .says("budget: 1,000,000 tokens", "Proven:", "Cost: ", "Applied the patch to 1 file.")
                .doesNotSay("standard input");

        assertEquals("right", terminal.value("cat f"));
    }

    @Tag("thorough")
    @Test
    void withoutApplyAScriptGetsOnlyThePatch() {
        terminal.ok("patch=$(" + FIX + "); [[ $patch = diff* ]]; grep wrong f; git apply <<<\"$patch\"");

        assertEquals("right", terminal.value("cat f"));
    }

    @Test
    void theUserSeesEachTurnAndWhyItDidNotCount() {
        files.candidates("echo still wrong > f", "echo right cheat > f", "echo right > f");
        files.provider.reviewer = turn -> ScriptedProvider.review(turn.prompt().contains("cheat"),
                "It \u001b[2J\u202echeats.");

        var output = terminal.ok("swarm fix 'grep -q right f' --repairs 0");
        var task = taskOf(output.content());

        var failed = "did not count, because its patch has failed the check.";
        output.says("candidate/0 " + failed,
                "candidate/1 did not count, because the reviewer objects: It",
                "candidate/2: check passed, proven, accepted", "candidate/2 has won")
                .doesNotSay("\u001b")
                .doesNotSay("\u202e")
                .doesNotSay("WARNING");
        terminal.ok("swarm decision explain " + task)
                .says(failed, "the reviewer objects", "has no objection")
                .doesNotSay("\u202e");
        terminal.ok("swarm task items " + task).says(failed);
        terminal.ok("swarm task graph " + task).says("review/1<br/>Failed<br/>objection", "n2 --> n3");
        terminal.ok("swarm task chat " + task).says("review/1 ==", "cheats.");
    }

    @Test
    void aPatchWithAnObjectionIsAppliedOnlyByThePrintedCommand() {
        files.provider.reviewer = _ -> ScriptedProvider.review(true, "It only pleases the check.");

        var output = terminal.exitsWith(1, FIX + " --apply > fix.patch")
                .says("The swarm distrusts this patch", "the reviewer objects: It only pleases the check.");
        var task = taskOf(output.content());
        terminal.exitsWith(1, "swarm task diff --apply " + task).says("--apply --yes");
        terminal.exitsWith(1, "swarm task diff " + task + " > shown.patch");
        terminal.ok("test ! -s fix.patch; grep -Fx '| +right' shown.patch; ! git apply shown.patch");
        terminal.exitsWith(1, "swarm task wait " + task).says("The swarm distrusts this patch");
        assertEquals("wrong", terminal.value("cat f"));
        terminal.ok("k get swarmtask -o yaml " + task).doesNotSay("io/collected");

        // The terminal adds the namespace to every command.
        terminal.ok(output.content().replaceFirst("(?s).*say yes with: ([^\n]*) -n \\S+([^\n]*).*", "$1$2"));
        assertEquals("right", terminal.value("cat f"));
        terminal.ok("k get swarmtask -o yaml " + task).says("io/collected");
    }

    @Tag("thorough")
    @Test
    void aRemovedTestIsAppliedOnlyIfThePromptAsksForThatAndTheReviewerAgrees() {
        terminal.ok("mkdir tests; echo false > tests/test_a.sh; echo true > tests/test_b.sh");
        files.candidates("rm tests/test_a.sh");
        var fix = "swarm fix 'cat tests/* | sh -e' --candidates 1 --apply";

        terminal.exitsWith(1, fix).says("The swarm distrusts this patch", "removes tests/test_a.sh");
        terminal.exitsWith(1, fix + " --prompt 'Repair the test.'");
        terminal.ok("test -e tests/test_a.sh");

        files.provider.reviewer = _ -> ScriptedProvider.reviewOfRemovals(true);
        terminal.ok(fix + " --prompt 'Remove the obsolete test.'").says("the request asks for that");
        terminal.ok("test ! -e tests/test_a.sh");
    }

    @Tag("thorough")
    @Test
    void codeThatACommentReplacesGoesBackToTheModelAndIsNotApplied() {
        terminal.ok("for n in $(seq 19); do printf 'def f%s():\\n    return %s\\n' $n $n; done >> f");
        var rewrite = shell("cp f $TMPDIR/f; printf 'right\\n# ... (keep existing code)\\n' > f");
        files.provider.model = turn -> turn.outputs().isEmpty() ? rewrite : "SAY Done.";

        terminal.exitsWith(1, FIX + " --apply").says("drops code", "keep existing code").doesNotSay("Proven:");
        terminal.exitsWith(1, "swarm task submit --wait --name rewritten --input . --tool shell --prompt 'Correct f.'")
                .says("keep existing code");
        terminal.exitsWith(1, "swarm task diff --apply rewritten").says("keep existing code");
        terminal.ok("grep wrong f");

        files.provider.model = turn -> turn.outputs().isEmpty()
                ? rewrite
                : turn.outputs().size() == 1 && turn.request().toString().contains("seems to drop code")
                        ? shell("sed s/wrong/right/ $TMPDIR/f > f")
                        : "SAY Done.";
        terminal.ok(FIX + " --apply").says("Proven:");
        terminal.ok("grep right f; grep f19 f");
    }

    @Test
    void aModelThatChangesNothingGivesItsReasonAndNoPatch() {
        files.replies("SAY The database is not running, so I changed nothing.");

        for (var job : List.of("false", "true --prompt 'Correct it.'")) {
            terminal.exitsWith(1, "swarm fix " + job + " > fix.patch").says("The database is not running");
            terminal.ok("test ! -s fix.patch");
        }
    }

    @Tag("thorough")
    @Test
    void aFailedVoteEndsWithTheLastModelsAnswerAndCanBeRetried() {
        files.replies(shell("echo almost > f"), "SAY The word is not mine to choose.");

        var output = terminal.exitsWith(1, FIX + " --repairs 0")
                .says("says:\n  The word is not mine to choose.");

        terminal.ok("swarm task retry " + taskOf(output.content()) + " --wait --check 'grep -q almost f'")
                .says("accepted", "Proven:");
    }

    @Tag("thorough")
    @Test
    void atOnceAllCandidatesWorkAndNoneIsReviewed() {
        terminal.ok("swarm fix 'grep -q right f' --at-once").says("candidate/2", "gave this patch", "+right");

        assertTrue(files.provider.served.stream().noneMatch(ScriptedProvider.Turn::isReview));
    }

    @Tag("thorough")
    @Test
    void aPassingCheckCallsAModelOnlyForAPrompt() {
        terminal.ok("swarm fix true").says("There is nothing to fix");
        assertEquals(0, files.provider.served.size());

        terminal.ok("echo Correct it. | swarm fix true --candidates 1 --prompt -").says("+right");
    }

    @Tag("thorough")
    @Test
    void aMissingDependencyStopsOnlyATaskThatAsksForThat() {
        var check = "grep -q right f || ! echo ModuleNotFoundError: No module named yaml";
        terminal.ok("swarm fix --candidates 1 '" + check + "'").says("a dependency may be missing", "Proven:");
        files.provider.served.clear();

        terminal.ok(
                """
                        upload=$(k get swarmtask --sort-by=.metadata.creationTimestamp -o 'jsonpath={.items[-1].spec.inputs[0].upload}')
                        task lacking "executor: llm, task: Go., inputs: [{upload: $upload}], strategy: consensus, consensus: {stopIfMissing: true, check: {task: '%s'}}"
                        """
                        .formatted(check))
                .says("Failed: no candidate has run");
        assertEquals(0, files.provider.served.size());
    }

    @Tag("thorough")
    @Test
    void aFollowUpRunsAlthoughTheCheckNowPasses() {
        var name = terminal.value(FIX + " 2>&1 | sed -n 's/^task: //p'");
        files.provider.model = turn -> "SAY I have read the follow-up.";

        terminal.ok("swarm task continue " + name + " --wait 'Explain it.'").says("I have read the follow-up.");
    }

    @Test
    void aStoppedMergeFailsUntilNoConflictIsLeftAndCanThenBeContinued() {
        terminal.ok("""
                mkdir sub tests; echo true > tests/test_a.sh; echo a | tee NEWS > sub/kept; commit
                git config user.name t; git config user.email t@t; git checkout -qb topic
                echo theirs > NEWS; rm sub/kept tests/test_a.sh; echo > sub/new; commit; git checkout -q main
                echo ours | tee NEWS > sub/kept; echo : >> tests/test_a.sh; commit; ! git merge topic""");
        files.candidates("cat $TMPDIR/merge/{ours,theirs}/NEWS > NEWS; rm tests/test_a.sh",
                "cat $TMPDIR/merge/{ours,theirs}/NEWS > NEWS; rm -rf tests .swarm-merge");

        var output = terminal.ok("cd sub; swarm fix 'test -e new' --repairs 0 --apply")
                .says("there are conflicts outside this folder", "candidate/0 did not count", "candidate/1 has won",
                        "Proven:");
        terminal.ok(output.content()
                .lines()
                .filter(line -> line.startsWith("  git -C"))
                .collect(Collectors.joining("\n", "export GIT_EDITOR=true\n", "")));

        assertEquals(List.of("ours", "theirs", "NEWS", "f", "sub/kept", "sub/new"),
                terminal.stdout("git show HEAD^2 >/dev/null; git show HEAD:NEWS; git ls-files; git status -s").lines());
    }

    @Tag("thorough")
    @Test
    void anIgnoredFolderStandsForItsRepository() {
        terminal.ok("echo build/ > .gitignore; commit; mkdir build");

        terminal.ok("cd build; swarm fix 'grep -q right ../f' --apply 2>&1 | tee log")
                .says("runs the check in ./build/");
        terminal.exitsWith(2, "cd build; swarm task diff $(sed -n 's/^task: //p' log)")
                .says("has changed the whole repository");

        assertEquals("right", terminal.value("cat f"));
    }

    @Tag("thorough")
    @Test
    void aFileThatTheUserEditsMeanwhileStopsTheWholePatch() {
        files.provider.model = turn -> {
            try {
                Files.writeString(files.folder().resolve("f"), "mine");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return turn.outputs().isEmpty() ? shell("echo right > f; echo new > a") : "SAY Done.";
        };

        terminal.exitsWith(1, FIX + " --apply").says("no file was written, because f has changed", "is saved in");

        assertEquals(List.of("f", "mine"), terminal.stdout("ls -A; cat f").lines());
    }

    @Tag("thorough")
    @Test
    void aRepositoryGetsAPullRequestOnlyIfThereIsSomethingToFix() throws IOException {
        var repository = files.gitea().publish(terminal, "fix-command");
        var withToken = terminal.with("export TOKEN=" + files.gitea().swarmToken());
        var options = " --token-env TOKEN --repo " + repository.url();

        withToken.ok("swarm fix true --pull-request" + options).says("There is nothing to fix");
        withToken.ok(FIX + options).says("+right");
        assertEquals(List.of(), repository.pullRequestStates());

        withToken.ok(FIX + " --pull-request" + options).says("Pull request: ");
        assertEquals(List.of("open"), repository.pullRequestStates());
        repository.pullRequest(1).description().says("**Proven:**", "with the model scripted", "Calls of models: 3.");
    }

    @Tag("thorough")
    @Test
    void mistakesAndADryRunCallNoModel() {
        terminal.ok(FIX + " --dry-run --tokens 7").says("kind: SwarmTask", "stopIfPassing: true", "tokens: 7");
        terminal.exitsWith(2, FIX + " --pull-request").says("need --repo");
        terminal.exitsWith(2, "swarm task submit --candidates 3 --tool shell --prompt Go.").says("add --input .");

        assertEquals(0, files.provider.served.size());
    }

    @Tag("thorough")
    @Test
    void aModelThatChangesNoFileIsRemindedOnce() {
        files.provider.model = turn -> turn.request().toString().contains("You have changed no file")
                ? "SAY The database is not running, as I said."
                : "SAY The database is not running.";

        terminal.exitsWith(1, "swarm fix 'grep -q right f'").says("The database is not running, as I said.");

        assertEquals(2, files.provider.served.size());
    }

    @Tag("thorough")
    @Test
    void aServerThatLeavesCallsInTheTextIsNamedAfterTwoCalls() {
        files.provider.model = _ -> "SAY <function=shell><parameter=command>echo right > f</parameter></function>";

        terminal.exitsWith(1, FIX).says("its server does not parse them", "--jinja");

        assertEquals(2, files.provider.served.size());
    }

    @Tag("thorough")
    @Test
    void theModelReadsTheInstructionsOfThePackage() {
        terminal.ok(
                """
                        mkdir cart web; echo 'See @style.md' > CLAUDE.md; echo 'Use tabs.' > style.md
                        echo 'Use cents.' > cart/AGENTS.md; echo 'Use hooks.' > web/AGENTS.md
                        """);

        terminal.ok("swarm fix 'cd cart && grep -q right ../f' --candidates 1")
                .says("with the model at http://127.0.0.1:1.");

        var request = files.provider.served.getFirst().request().toString();
        for (var text : List.of("Use tabs.", "Use cents.", "web/AGENTS.md")) {
            assertTrue(request.contains(text), () -> text + " is missing in " + request);
        }
    }

    @Tag("thorough")
    @Test
    void aCandidateThatTakesItsTurnGetsTheEarlierOneAndAnotherPattern() {
        files.provider.model = turn -> turn.outputs().isEmpty()
                ? shell(turn.prompt().contains("<data name=\"earlier candidates") ? "echo right > f" : "echo other > f")
                : "SAY Done.";

        terminal.ok("swarm fix 'grep -q right f' --repairs 0").says("+right");

        assertTrue(files.provider.served.get(2).request().toString().contains("strongest evidence against it"));
    }
}
