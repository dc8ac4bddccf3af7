package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.Proofs;
import io.claudeflow.swarm.hivemind.ledger.patch.Review;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Plays the agents of one vote on patches with all features of this release. */
final class TestVote {
    private final TestLedger ledger = new TestLedger();
    private @Nullable Findings findings;

    TestVote(Map<String, String> settings, List<String> models, Map<String, String> parameters) {
        var spec = TaskSpec.builder()
                .script("fix the total")
                .executor("llm")
                .strategy(Strategy.CONSENSUS)
                .parameters(parameters)
                .llm(new LlmSettings(List.of("shell"), List.of(), null, null, null, List.of(), null).withModels(models))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .consensus(new DecisionSettings(settings).or("check.task", "test"))
                .build();
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 9)), Long.MAX_VALUE),
                Samples.submit("t", TaskOrigin.KUBERNETES, spec));
        elect();
    }

    private void elect() {
        var rules = VotingRules
                .of(VotingRules.edition(AnswerVote.rules(task().spec(), DecisionSettings.NONE).settings()));
        ledger.apply(new LedgerCommand.Elect("t",
                PatchSettings.withPatchRules(task(), rules),
                PatchSettings.electorate(rules)));
    }

    void retry(Map<String, String> corrections) {
        ledger.apply(Fixtures.rerun("t", 2, false, Map.of(), List.of(), null, corrections, true));
        elect();
    }

    void retry(TaskBudget budget) {
        ledger.apply(Fixtures.rerun("t", 2, false, Map.of(), List.of(), budget, Map.of(), true));
        elect();
    }

    Task task() {
        return ledger.task("t");
    }

    List<String> open() {
        return task().steps()
                .stream()
                .filter(step -> !step.path().isEmpty() && step.end() == null)
                .map(Step::path)
                .toList();
    }

    /** The winner, and the reason of its verdict. */
    String result() {
        return task().winner().orElseThrow().path() + " " + proof().reason();
    }

    Proof proof() {
        return Objects.requireNonNull(Proofs.ofWinner(task()));
    }

    String warnings() {
        return String.join("\n", TaskWarnings.of(task(), null));
    }

    static StepOutput.Tests found(TestFinding finding) {
        return new StepOutput.Tests(finding, List.of("test_a.py"), "", "", "", "", null);
    }

    /** All further runs of the check report so many findings in one file. */
    TestVote finds(int count) {
        findings = new Findings(count, 1, List.of(), "");
        return this;
    }

    /** Runs the baseline, and once more if the ledger asks for that. */
    TestVote baseline(TestFinding finding) {
        run(StepKey.BASELINE, found(finding), 1);
        if (open().contains(StepKey.BASELINE_AGAIN)) {
            run(StepKey.BASELINE_AGAIN, found(finding), 1);
        }
        return this;
    }

    /** Fails the baseline with three findings in each of so many files, which are named f0, f1 and so on. */
    TestVote wideBaseline(int files) {
        var groups = IntStream.range(0, files).mapToObj(at -> new Findings.Group("f" + at, 3)).toList();
        var key = start(StepKey.BASELINE);
        ledger.apply(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 1, "many errors", false,
                120_000, "", "", with(output(key, 0, "", found(TestFinding.CHECK_FAILED)),
                        new Findings(3 * files, files, groups, "no type"), List.of())));
        return this;
    }

    void coordinator(String answer) {
        ledger.apply(new LedgerCommand.StepFinished(start(StepKey.COORDINATOR), "a", LedgerCommand.Ending.SUCCEEDED, 0,
                answer, false, 1, "", Division.plan(task(), answer), null));
    }

    void part(int number, String weakening) {
        var key = start(StepKey.PART + number);
        ledger.apply(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "done", false, 1, "",
                "",
                output(key, 5, "", new StepOutput.Tests(TestFinding.NO_TESTS, List.of(), weakening, "", "", "", ""))));
    }

    /** Ends the merge, but not its check. */
    void merge(int bytes, String... conflicting) {
        var key = start(Division.MERGE);
        ledger.apply(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "merged", false, 1, "",
                "", with(output(key, bytes, "", found(TestFinding.NO_TESTS)), null, List.of(conflicting))));
    }

    private static StepOutput with(StepOutput plain, @Nullable Findings findings, List<String> leftOut) {
        return new StepOutput(plain.attempt(), 0, plain.pieces(), List.of(), "", "", List.of(), List.of(),
                plain.patch(), plain.patchBytes(), "", false, plain.tests(), null, false, findings, leftOut);
    }

    /** Ends a candidate, but not its check. Unless it has edited a file, its stored changes are those that it has begun with. */
    void answer(int candidate, String result, int bytes, boolean hasEdited) {
        var key = start(StepKey.CANDIDATE + candidate);
        var edited = output(key, bytes, "", found(TestFinding.NO_TESTS));
        ledger.apply(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, result, false, 1, "",
                "", hasEdited
                        ? edited
                        : Fixtures.stepOutput(key.attempt(), 0, edited.pieces(), List.of(), "", "", List.of(),
                                List.of(),
                                "", 0, "", false, StepOutput.Tests.UNKNOWN)));
    }

    /** A retry then continues the conversations, as it does in a swarm of this release. */
    TestVote withConversationRules() {
        ledger.apply(new LedgerCommand.WriteRegister(Registers.CONVERSATIONS, 0, ""));
        return this;
    }

    void cancel() {
        ledger.apply(new LedgerCommand.Cancel("t", "Ctrl-C"));
    }

    /** Ends a baseline, a proof, or the run with invalid files. */
    void run(String path, StepOutput.Tests tests, long millis) {
        var key = start(path);
        ledger.apply(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED,
                tests.finding() == TestFinding.CHECK_PASSED ? 0 : 1, "output of " + path, false, millis, "", "",
                output(key, 0, "", tests)));
    }

    /** A round of a candidate whose patch has no tests. Patches of the same size are equal. */
    void round(int candidate, int bytes, boolean passes) {
        round(candidate, bytes, "", found(TestFinding.NO_TESTS), passes, StepOutput.Tests.UNKNOWN);
    }

    void round(int candidate, int bytes, String changedTest, StepOutput.Tests tests, boolean passes,
            StepOutput.Tests ofCheck) {
        var key = start(StepKey.CANDIDATE + candidate);
        ledger.apply(new LedgerCommand.StepCheckpoint(key, "a", key.attempt(), Blob.of(new byte[1])),
                new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0,
                        "conclusion " + candidate + " " + "é".repeat(3_000), false, 1, "", "",
                        output(key, bytes, changedTest, tests)));
        check(candidate, passes, ofCheck);
    }

    void check(int candidate, boolean passes, StepOutput.Tests tests) {
        var key = start(StepKey.CHECK + candidate);
        var patch = Objects.requireNonNull(task().step(StepKey.CANDIDATE + candidate)).finalOutput();
        ledger.apply(new LedgerCommand.StepFinished(key, "a",
                passes ? LedgerCommand.Ending.SUCCEEDED : LedgerCommand.Ending.FAILED, passes ? 0 : 1,
                "x".repeat(5_000) + " 11 != 12", false, 1, "",
                Patches.content(patch, "", ledger.decision("t").rules()), output(key, 0, "", tests)));
    }

    void review(int candidate, Review.Result result) {
        review(candidate, result, "{}");
    }

    /** @param answer the result of the review's step */
    void review(int candidate, Review.Result result, String answer) {
        ledger.apply(new LedgerCommand.StepFinished(start(StepKey.REVIEW + candidate), "a",
                LedgerCommand.Ending.SUCCEEDED, 0, answer, false, 1, "",
                new Review(result, "It returns 12\nfor a price of 4.").stored(), null));
    }

    void fail(String path, LedgerCommand.Ending ending, String message) {
        ledger.apply(new LedgerCommand.StepFinished(start(path), "a", ending, 1, "", false, 1,
                message, "", null));
    }

    private StepKey start(String path) {
        assertTrue(open().contains(path), path + " is not among " + open());
        var key = task().key(Objects.requireNonNull(task().step(path)));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")), new LedgerCommand.StepStarted(key, "a"));
        return key;
    }

    private StepOutput output(StepKey key, int bytes, String changedTest, StepOutput.Tests tests) {
        var output = Fixtures.stepOutput(key.attempt(), 0,
                bytes == 0
                        ? List.of()
                        : List.of(new DataPiece(DataPiece.Kind.CHANGES, key.path(), key.attempt(), "d" + bytes, bytes)),
                List.of(), "", "", List.of(), List.of(), bytes == 0 ? "" : "diff --git a/cart.py b/cart.py\n+12\n",
                bytes,
                changedTest, false, tests);
        return key.path().startsWith(StepKey.CHECK) ? with(output, findings, List.of()) : output;
    }
}
