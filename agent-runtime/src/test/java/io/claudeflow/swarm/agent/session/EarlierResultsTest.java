package io.claudeflow.swarm.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.ResultPage;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class EarlierResultsTest {
    private final List<AgentFrame> asked = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private StepRequests pages;
    private EarlierResults results;

    private static Input.Builder input(String name) {
        return Input.newBuilder().setVariable("SWARM_RESULT_" + name.toUpperCase(java.util.Locale.ROOT)).setFile(name);
    }

    private static Said said(String text) {
        return Said.newBuilder().setText(text).build();
    }

    /** Answers the last request. */
    private void page(String... texts) {
        var question = asked.getLast().getReadResults();
        var page = ResultPage.newBuilder().setNumber(question.getNumber());
        for (var text : texts) {
            page.addSaid(said(text));
        }
        pages.answered(page.build());
    }

    @BeforeEach
    void start(Vertx vertx) {
        pages = new StepRequests(vertx.getOrCreateContext(), Step.getDefaultInstance(),
                asked::add, new SessionCounts(), StepRequests.CHANGE_DEADLINE);
        results = new EarlierResults(pages, new KeptResults(),
                new LongResults(Future::succeededFuture, null),
                () -> true, new RunOutput(told::add));
    }

    @Test
    void whatWasTooMuchForOneMessageIsReadPageByPage() {
        var all = results.of(List.of(input("a").addSaid(said("one")).build(),
                input("b").setListed(true).setLeftOut(3_000_000).build()));
        page("x", "y");
        assertEquals(2, asked.getLast().getReadResults().getFrom());
        page("\"z\"");
        page();
        assertEquals(List.of(new EarlierResult("SWARM_RESULT_A", "a", "one", List.of()),
                new EarlierResult("SWARM_RESULT_B", "b", "[\"x\", \"y\", \"\\\"z\\\"\"]", List.of())), all.result());
        assertEquals(List.of(), told);
    }

    @Test
    void theNextItemGetsThemWithoutAsking() {
        var inputs = List.of(input("b").setListed(true).setLeftOut(5_000).build());
        var first = results.of(inputs);
        page("x", "y");
        page();
        assertEquals(List.of(new EarlierResult("SWARM_RESULT_B", "b", "[\"x\", \"y\"]", List.of())), first.result());
        assertEquals(first.result(), results.of(inputs).result());
        assertEquals(2, asked.size());
    }

    @Test
    void whatAnAgentCannotHoldIsNamed() {
        var all = results.of(List.of(input("b").setLeftOut(1 << 30).build()));
        assertEquals(List.of(), all.result());
        assertTrue(told.getFirst()
                .startsWith(
                        "warning: SWARM_RESULT_B is not set, and has no file: the result of b has 1073741824 bytes"));
    }

    @Test
    void aRetryDoesNotGetTheKeptResultsOfTheSameLength() {
        var input = input("b").setLeftOut(5_000);
        for (int generation = 1; generation <= 2; generation++) {
            var read = results.of(List.of(input.setGeneration(generation).build()));
            page("run " + generation);
            page();
            assertEquals("run " + generation, read.result().getFirst().value());
        }
    }

    @Test
    void aStepThatReadsAResultDoesNotStartWithAPartOfIt() {
        var cut = input("a").setRequired(true).addSaid(Said.newBuilder().setText("head and tail").setTruncated(true));

        assertEquals("the result of a " + ResultFlaws.NO_MEMORY, results.of(List.of(cut.build())).cause().getMessage());
        assertEquals("it is masked", results.of(List.of(cut.setFlaw("it is masked").build())).cause().getMessage());
    }
}
