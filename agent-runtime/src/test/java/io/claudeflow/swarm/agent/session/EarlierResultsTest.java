package io.claudeflow.swarm.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.agent.result.LongResults;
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
    private ResultPages pages;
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
        pages = new ResultPages(vertx.getOrCreateContext(), Step.getDefaultInstance(),
                asked::add);
        results = new EarlierResults(pages, new KeptResults(),
                new LongResults(Future::succeededFuture, null),
                () -> true, told::add);
    }

    @Test
    void whatWasTooMuchForOneMessageIsReadPageByPage() {
        var all = results.of(List.of(input("a").addSaid(said("one")).build(),
                input("b").setListed(true).setLeftOut(3_000_000).build()));
        page("x", "y");
        assertEquals(2, asked.getLast().getReadResults().getFrom());
        page("\"z\"");
        page();
        assertEquals(List.of(new EarlierResult("SWARM_RESULT_A", "a", "one", true),
                new EarlierResult("SWARM_RESULT_B", "b", "[\"x\", \"y\", \"\\\"z\\\"\"]", true)), all.result());
        assertEquals(List.of(), told);
    }

    @Test
    void theNextItemGetsThemWithoutAsking() {
        var inputs = List.of(input("b").setListed(true).setLeftOut(5_000).build());
        var first = results.of(inputs);
        page("x", "y");
        page();
        assertEquals(List.of(new EarlierResult("SWARM_RESULT_B", "b", "[\"x\", \"y\"]", true)), first.result());
        assertEquals(first.result(), results.of(inputs).result());
        assertEquals(2, asked.size());
    }

    @Test
    void whatAnAgentCannotHoldIsNamed() {
        var all = results.of(List.of(input("b").setLeftOut(1 << 30).build()));
        assertEquals(List.of(), all.result());
        assertTrue(told.getFirst().startsWith("SWARM_RESULT_B is cut, and has no file: it has 1073741824 bytes"));
    }
}
