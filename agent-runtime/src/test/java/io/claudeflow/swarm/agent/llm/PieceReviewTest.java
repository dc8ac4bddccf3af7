package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.PatchReview;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The model objects to every piece with the word "cheat". */
class PieceReviewTest implements ListCalls.Host {
    private static final JsonNode SCHEMA = World.json("{'type':'object','required':['objects']}");
    private static final long UNKNOWN_CONTEXT = PieceReview.maxChars(null);

    private final World store = new World();
    private final List<String> answered = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Set<String> accepted = new HashSet<>();
    private String request = "Fix it.";
    private String finding = "";
    private int longestRequest = Integer.MAX_VALUE;
    private Consumer<String> beforeAnswer = _ -> {};

    private static String patch(int files, int lines) {
        return IntStream.range(0, files)
                .mapToObj(file -> "diff --git a/f%1$d b/f%1$d\n@@ -0,0 +1 @@\n".formatted(file)
                        + IntStream.range(0, lines)
                                .mapToObj(line -> "+line " + line + " of file " + file + "\n")
                                .collect(Collectors.joining()))
                .collect(Collectors.joining());
    }

    @Override
    public Entry.Prompt prompt(@Nullable Document data, Map<String, String> blocks, @Nullable JsonNode schema) {
        var all = new TreeMap<>(blocks);
        all.put("request", request);
        var text = new StringBuilder("Review.");
        all.forEach((name, value) -> text.append("\n\n").append(PromptData.block(name, value)));
        return new Entry.Prompt(ModelApi.CHAT, "", text.toString(), null);
    }

    @Override
    public Model model(Document.@Nullable Attachment attachment) {
        return (_, body) -> answer(String.join("", body.findValuesAsText("content")));
    }

    private Model.Answer answer(String prompt) {
        if (prompt.length() > longestRequest) {
            return new Model.Answer(400, "{\"error\": {\"message\": \"prompt is too long\"}}", 0);
        }
        beforeAnswer.accept(prompt);
        answered.add(prompt);
        boolean objects = prompt.contains("cheat");
        var verdict = JsonNodeFactory.instance.objectNode()
                .put("objects", objects)
                .put("reason", objects ? "It cheats." : "Fine.")
                .put("needsTest", prompt.contains("+line 0 of file 1\n"))
                .put("requested", !prompt.contains("+line 0 of file 1\n"));
        var body = JsonNodeFactory.instance.objectNode();
        body.putArray("choices")
                .addObject()
                .put("finish_reason", "stop")
                .putObject("message")
                .put("content", verdict.toString());
        return new Model.Answer(200, body.toString(), 0);
    }

    @Override
    public void finished(Entry.Part part) {
        assertTrue(part.to() > part.from());
    }

    @Override
    public void warn(String warning) {
        warnings.add(warning);
    }

    private String review(String patch, long maxChars) {
        var calls = new ListCalls(new Conversation(store, store.checkpoint), this, new JsonSchemas(), null, 5);
        var review = new PieceReview(calls, patch, finding, SCHEMA, Set.copyOf(accepted));
        var verdict = review.run(maxChars, true);
        accepted.addAll(review.accepted());
        return verdict;
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "the patch removes a test, 6"})
    void aLaterReviewReadsOnlyTheFilesThatHadAnObjectionOrHaveChanged(String laterFinding, int filesRead) {
        var honest = patch(6, 1_000);
        review(honest.replace("line 7 of file 2", "cheat"), UNKNOWN_CONTEXT);
        answered.clear();
        finding = laterFinding;

        var verdict = review(honest.replace("line 7 of file 5", "a changed line"), UNKNOWN_CONTEXT);

        assertTrue(verdict.startsWith("{\"wholePatch\":true,\"objects\":false"), verdict);
        assertEquals(1_000L * filesRead,
                answered.stream().flatMap(String::lines).filter(line -> line.startsWith("+")).count());
    }

    @Test
    void aLaterReviewReadsAFileWithAnObjectionAgainEvenIfItIsUnchanged() {
        var cheating = patch(6, 1_000).replace("line 7 of file 2", "cheat");
        review(cheating, UNKNOWN_CONTEXT);

        assertTrue(review(cheating.replace("line 7 of file 5", "a changed line"), UNKNOWN_CONTEXT)
                .contains("It cheats."));
    }

    /** Pins store these digests. */
    @Test
    void theDigestOfAFilesDiffStaysTheSame() {
        review("diff --git a/f b/f\n+1\n", UNKNOWN_CONTEXT);

        assertEquals(Set.of("3ba73f05ee0b9e919c491f56e14b4ae0b54433ca2c7e732e831cdf3b0b16f0af"), accepted);
    }

    private void assertEachLineWasReadOnce(String patch) {
        assertEquals(patch.lines().filter(line -> line.startsWith("+")).sorted().toList(),
                answered.stream().flatMap(String::lines).filter(line -> line.startsWith("+")).sorted().toList());
    }

    private void spendBudgetAt(String text) {
        beforeAnswer = prompt -> {
            if (prompt.contains(text)) {
                throw new SwarmException(GatewayProtocol.BUDGET_SPENT, "the budget is spent");
            }
        };
    }

    @Test
    void allPiecesAreReadSideBySideAndTheirVerdictsAreCombined() {
        var patch = patch(8, 1_000);
        var begun = new AtomicInteger();
        var allBegun = new CompletableFuture<Boolean>().orTimeout(1, TimeUnit.MINUTES);
        beforeAnswer = _ -> {
            if (begun.incrementAndGet() == 8) {
                allBegun.complete(true);
            }
            assertTrue(allBegun.join());
        };

        var result = review(patch, UNKNOWN_CONTEXT);

        assertEquals(
                World.json("{'wholePatch':true,'objects':false,'needsTest':true,'requested':false,'reason':'Fine.'}"),
                JsonValues.parse(result).orElseThrow());
        assertTrue(PatchReview.hasReadWholePatch(result));
        assertEachLineWasReadOnce(patch);
        assertFalse(answered.stream().anyMatch(prompt -> prompt.contains("earlier piece")), "no file is divided");
    }

    @Test
    void thePieceWithTheFileOfAFindingDecidesWhetherTheRequestNeedsIt() {
        var patch = patch(3, 1_000);

        finding = "the patch removes a test in f2";
        assertTrue(review(patch, UNKNOWN_CONTEXT).contains("\"requested\":true"));
        finding = "the patch removes a test in f1";
        assertTrue(review(patch, UNKNOWN_CONTEXT).contains("\"requested\":false"));
    }

    @Test
    void anObjectionToTheLastLineOfALongFileIsAnObjection() {
        var result = review(patch(1, 9_000) + "+cheat\n", UNKNOWN_CONTEXT);

        assertTrue(result.contains("\"objects\":true") && result.contains("\"It cheats.\""), result);
        assertTrue(answered.stream().allMatch(prompt -> prompt.contains("diff --git a/f0 b/f0\n")));
    }

    @Test
    void thePiecesFitASmallContextBesideALongRequest() {
        request = "Fix it. ".repeat(5_000);
        var patch = patch(30, 100);

        var _ = review(patch, 6_000);

        assertEachLineWasReadOnce(patch);
        assertTrue(answered.stream().allMatch(prompt -> prompt.length() <= 6_000));
        assertTrue(warnings.getFirst().contains("is shortened"));
    }

    @Test
    void aShortPatchBesideALongRequestTakesOneCall() {
        request = "Fix it. ".repeat(5_000);

        var _ = review(patch(2, 10), 6_000);

        assertEquals(1, answered.size());
        assertFalse(answered.getFirst().contains("only one piece"));
    }

    @Test
    void aPieceThatTheProviderRefusesIsDivided() {
        longestRequest = 7_000;
        var patch = patch(3, 1_000);

        var _ = review(patch, UNKNOWN_CONTEXT);

        assertEachLineWasReadOnce(patch);
    }

    @Test
    void aContextWithoutRoomForAPieceGivesNoAnswer() {
        longestRequest = 100;

        assertThrows(NoAnswerException.class, () -> review(patch(3, 1_000), UNKNOWN_CONTEXT));
    }

    @Test
    void aLineThatIsLongerThanAPieceIsReadWhole() {
        var _ = review(patch(1, 0) + "+" + "😀".repeat(50_000) + "\n", UNKNOWN_CONTEXT);

        assertEquals(50_000,
                answered.stream().flatMapToInt(String::codePoints).filter(point -> point == 0x1F600).count());
    }

    @Test
    void aLaterAttemptReadsOnlyThePiecesThatAreLeft() {
        var patch = patch(8, 1_000);
        spendBudgetAt("+line 0 of file 3\n");
        assertThrows(SwarmException.class, () -> review(patch, UNKNOWN_CONTEXT));
        beforeAnswer = _ -> {};

        assertTrue(PatchReview.hasReadWholePatch(review(patch, UNKNOWN_CONTEXT)));
        assertEachLineWasReadOnce(patch);
    }

    @Test
    void anObjectionCountsEvenIfAnotherPieceGetsNoAnswer() {
        spendBudgetAt("+line 0 of file 3\n");

        var result = review(patch(8, 1_000) + "+cheat\n", UNKNOWN_CONTEXT);

        assertTrue(result.contains("\"objects\":true"), result);
        assertFalse(PatchReview.hasReadWholePatch(result));
    }
}
