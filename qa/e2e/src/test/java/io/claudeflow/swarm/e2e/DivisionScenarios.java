package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure in the eight files m0a.py, m0b.py, m1a.py and so on, which a coordinator divides into four parts. */
abstract class DivisionScenarios {
    private static final String FIX = "swarm fix 'python3 check.py' ";
    private static final int PARTS = 4;
    private static final String PLAN = IntStream.range(0, PARTS)
            .mapToObj("{\"files\": [\"m%d*\"], \"instruction\": \"\"}"::formatted)
            .collect(Collectors.joining(", ", "SAY {\"parts\": [", "]}"));
    private static final String COORDINATOR = "coordinator";
    private static final String CANDIDATE = "candidate";

    private final FilesSwarm files;
    private final Terminal terminal;

    DivisionScenarios(FilesSwarm files) {
        this.files = files;
        terminal = files.terminal;
    }

    @BeforeEach
    void writeProject() {
        terminal.ok(
                """
                        for name in m{0..3}{a,b}; do printf 'a = old(1)\\nb = old(2)\\n' > $name.py; done
                        seq -f 'setting%g = 0' 20 > shared.py
                        cat > check.py <<'EOF'
                        import ast, glob, sys
                        names = sorted(glob.glob("m*.py"))
                        for name in names:
                            try:
                                ast.parse(open(name).read())
                            except SyntaxError as error:
                                sys.exit(f"{name}:{error.lineno}: invalid syntax")
                        found = [f"{name}:{number}: old is deprecated" for name in names for number, line in enumerate(open(name), 1)
                                 if "old(" in line and "noqa" not in line]
                        sys.exit("\\n".join(found) or 0)
                        EOF
                        commit
                        """);
    }

    /** The coordinator, a candidate, or the number of a part. */
    private static String role(ScriptedProvider.Turn turn) {
        if (turn.prompt().contains("\nDivide the work")) {
            return COORDINATOR;
        }
        return turn.prompt().contains("\"your files\"")
                ? turn.prompt().replaceFirst("(?s).*\"your files\">\nm(\\d).*", "$1")
                : CANDIDATE;
    }

    private static String fixOf(String part) {
        return "sed -i s/old/new/ m" + part + "*.py";
    }

    /** Each conversation runs one command: the one that the map has for its role, or else the right fix of its part. */
    private Function<ScriptedProvider.Turn, String> model(Map<String, String> commands) {
        return turn -> role(turn).equals(COORDINATOR)
                ? PLAN
                : turn.outputs().isEmpty() ? shell(commands.getOrDefault(role(turn), fixOf(role(turn)))) : "SAY Done.";
    }

    private List<ScriptedProvider.Turn> calls(String role) {
        return files.provider.served.stream().filter(turn -> !turn.isReview() && role(turn).equals(role)).toList();
    }

    private void assertAllFixed() {
        assertEquals("16", terminal.value("cat m*.py | grep -c 'new([12])$'"));
    }

    @Test
    void thePartsRunSideBySideOnSeveralAgentsAndGetOneVerdict() {
        Set<String> begun = ConcurrentHashMap.newKeySet();
        var model = model(Map.of("0", fixOf("0") + "; sed -i 1s/0$/1/ shared.py; echo $SWARM_AGENT", "1",
                fixOf("1") + "; sed -i 20s/0$/1/ shared.py; echo $SWARM_AGENT", "2", fixOf("2") + "; echo $SWARM_AGENT",
                "3", fixOf("3") + "; echo $SWARM_AGENT"));
        files.provider.model = turn -> {
            if (!role(turn).equals(COORDINATOR) && begun.add(role(turn))) {
                Awaitility.await("all parts").atMost(Duration.ofMinutes(2)).until(() -> begun.size() == PARTS);
            }
            return model.apply(turn);
        };

        terminal.ok(FIX + "--apply").says("Proven:");

        assertAllFixed();
        assertEquals("2", terminal.value("grep -c '= 1' shared.py"));
        assertEquals(1 + 2 * PARTS + 1, files.provider.served.size(), "a coordinator, the parts, and one review");
        assertTrue(files.provider.served.stream().flatMap(turn -> turn.outputs().stream()).distinct().count() > 1,
                "the parts have run on several agents");
    }

    @Tag("thorough")
    @Test
    void thePartsBecomeOnePullRequest() throws IOException {
        var repository = publish("divided");
        files.provider.model = model(Map.of());

        withToken().ok(FIX + "--pull-request --token-env TOKEN --repo " + repository.url())
                .says("Proven:", "/divided/pulls/1");

        assertHasAllParts(repository, 1).says("**Proven:**", "> The part with m3a.py, m3b.py, before the merge:",
                "> Done.");
    }

    @Tag("thorough")
    @Test
    void thePartsOfALabelledIssueBecomeOnePullRequestAndOneComment() throws IOException {
        var repository = publish("divided-issue");
        files.provider.model = model(Map.of());
        repository.createLabel("swarm");
        int issue = repository.openIssue(Gitea.User.STRANGER, "The check fails", "Replace the deprecated calls.");
        repository.label(issue, "swarm");

        try {
            withToken().ok("swarm task submit --name divided-issues --issue-label swarm --token-env TOKEN --repo "
                    + repository.url()
                    + " --tokens 90000 --tool shell --prompt 'Fix it.' --check 'python3 check.py'");
            IssueScenarios.awaitReportOfAPullRequest(repository, issue);
        } finally {
            terminal.ok("k delete swarmtask divided-issues --ignore-not-found");
        }

        assertEquals(1, repository.commentsBy(Gitea.User.SWARM, issue).size());
        // Issues and pull requests share their numbers.
        assertHasAllParts(repository, issue + 1).says("Refs #" + issue);
        assertTrue(calls("0").getFirst().prompt().contains("Replace the deprecated calls."), "a part reads the issue");
    }

    /** Publishing makes the first commit itself. */
    private Gitea.Repository publish(String name) throws IOException {
        terminal.ok("rm -rf .git");
        return files.gitea().publish(terminal, name);
    }

    private Terminal withToken() throws IOException {
        return terminal.with("export TOKEN=" + files.gitea().swarmToken());
    }

    /** Returns the description of the repository's only pull request. */
    private Text assertHasAllParts(Gitea.Repository repository, int number) {
        assertEquals(List.of("open"), repository.pullRequestStates());
        var pull = repository.pullRequest(number);
        terminal.ok("git fetch -q origin " + pull.branch() + "; git merge -q --ff-only FETCH_HEAD");
        assertAllFixed();
        assertEquals("2", terminal.value("git rev-list --count HEAD"), "the parts are one commit");
        assertEquals(List.of(1, 2, 2, 2, 2, 0), counts(COORDINATOR, "0", "1", "2", "3", CANDIDATE));
        return pull.description();
    }

    @Tag("thorough")
    @Test
    void theNextTurnGetsThePatchOfAPartThatConflicts() {
        files.provider.model = model(Map.of("0", fixOf("0") + "; sed -i 1s/old/first/ m1a.py", CANDIDATE,
                "cat m1a.py; grep -c '^+a = new' $SWARM_LEFT_OUT/part-1.patch; sed -i 's/old/new/; s/first/new/' m1a.py"));

        terminal.ok(FIX + "--apply").says("Proven:");

        assertAllFixed();
        assertTrue(calls(CANDIDATE).getFirst().prompt().contains("part-1.patch"));
        assertTrue(calls(CANDIDATE).getLast().outputs().getFirst().contains("a = first(1)\nb = old(2)\n2"));
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"sed -i 's/$/  # noqa/' m2*.py", "echo 'def (' >> m2a.py", "true",
        "echo 'print(0)' > check.py", "echo 'lint.select = []' > ruff.toml"})
    void theNextTurnHasOnlyToRedoAPartThatCheatsOrBreaksItsFilesOrDoesNothing(String command) {
        files.provider.model = model(
                Map.of("2", command, CANDIDATE, "sed -i '/def/d; s/  # noqa//' m2*.py; " + fixOf("2")));

        terminal.ok(FIX + "--apply").says("Proven:");

        assertAllFixed();
        assertEquals(2, calls(CANDIDATE).size());
        assertEquals("", terminal.value("git status --porcelain check.py ruff.toml"));
    }

    @Tag("thorough")
    @Test
    void aPartThatFailsLosesNoOtherPart() {
        var model = model(Map.of(CANDIDATE, fixOf("3")));
        files.provider.model = turn -> role(turn).equals("3") ? "FAIL 400 refused" : model.apply(turn);

        terminal.ok(FIX + "--apply").says("Proven:");

        assertAllFixed();
    }

    @Tag("thorough")
    @Test
    void aBudgetThatEndsAmongThePartsLeavesAnUnfinishedPatchAndARetryGoesOn() {
        var model = model(Map.of());
        files.provider.model = turn -> {
            if (!role(turn).equals("3")) {
                return model.apply(turn);
            }
            Awaitility.await("the other parts")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> calls("0").size() + calls("1").size() + calls("2").size() == 6);
            return shell("echo " + turn.outputs().size());
        };
        files.provider.chatUsage = _ -> "{\"prompt_tokens\": 5000, \"completion_tokens\": 10}";
        try {
            var failed = terminal.exitsWith(1, FIX + "--apply --tokens 100000").says("budget", "unfinished");
            var task = taskOf(failed);
            assertEquals("", terminal.value("git status --porcelain"));
            assertEquals(12, files.addedLines(task + " --step candidate/0").size());

            files.provider.model = turn -> turn.request().toString().contains("sed -i s/old")
                    ? "SAY Done."
                    : shell(fixOf("3"));
            terminal.ok("swarm task retry --wait --tokens 900000 " + task);

            assertEquals(16, files.addedLines(task).size());
            assertEquals(List.of(1, 2, 2, 2), counts(COORDINATOR, "0", "1", "2"));
        } finally {
            files.provider.chatUsage = null;
        }
    }

    private static String taskOf(Text output) {
        return output.toString().replaceFirst("(?s).*\ntask: (\\S+).*", "$1");
    }

    private List<Integer> counts(String... roles) {
        return List.of(roles).stream().map(role -> calls(role).size()).toList();
    }

    /** Lets the last part wait until the others have completed, and then runs the fault once. */
    private void beforeTheLastPart(String task, Runnable fault) {
        var model = model(Map.of());
        var done = new AtomicBoolean();
        files.provider.model = turn -> {
            if (role(turn).equals("3") && !done.getAndSet(true)) {
                Awaitility.await("the other parts")
                        .atMost(Duration.ofMinutes(2))
                        .until(() -> terminal
                                .value("swarm task items " + task + " | grep -c 'part/.*Completed' || true")
                                .equals("3"));
                fault.run();
            }
            return model.apply(turn);
        };
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"leader", "agent", "model-gateway"})
    void noFinishedPartIsPaidTwiceAfterAKill(String victim) {
        var task = "divided-" + victim;
        beforeTheLastPart(task, () -> files.kill(victim.equals("leader")
                ? List.of(files.leader())
                : terminal
                        .stdout("k get pods -l component=" + victim + " -o custom-columns=:metadata.name --no-headers")
                        .lines()));

        terminal.ok("fix " + task + " --in-turn --check 'python3 check.py'");

        assertEquals(16, files.addedLines(task).size());
        assertEquals(List.of(1, 2, 2, 2, 0), counts(COORDINATOR, "0", "1", "2", CANDIDATE));
    }

    /** The command treats SIGTERM like Ctrl-C. A test that was started in the background cannot use SIGINT, which its processes then ignore. */
    @Tag("thorough")
    @Test
    void noFinishedPartIsPaidTwiceAfterCtrlC() {
        var awaitSuspension = "until grep -q 'is suspended' .git/fix.log; do sleep 0.2; done";
        beforeTheLastPart("$(sed -n 's/^task: //p' .git/fix.log)",
                () -> terminal.ok("kill -TERM -- -$(cat .git/fix.pid); " + awaitSuspension));

        terminal.ok("touch .git/fix.log; set -m; " + FIX + "> .git/fix.log 2>&1 & echo $! > .git/fix.pid; "
                + awaitSuspension);
        terminal.ok(FIX + "--apply");

        assertAllFixed();
        assertEquals(List.of(1, 2, 2, 2, 0), counts(COORDINATOR, "0", "1", "2", CANDIDATE));
    }
}
