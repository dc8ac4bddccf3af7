package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What real providers answer, and what they refuse. */
class RealProvidersTest {
    private static void assertFails(Class<? extends RuntimeException> type, String words, World world) {
        var error = assertThrows(type, world::run);
        assertTrue(String.valueOf(error.getMessage()).contains(words), error::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CHAT      | true  | content_filter   | {'choices':[{'finish_reason':'content_filter','message':{'content':'The findings are: 1. The'}}]}
            CHAT      | false | reason error     | {'choices':[{'finish_reason':'error','message':{'content':'The findings are: 1. The'}}]}
            CHAT      | true  | I cannot         | {'choices':[{'finish_reason':'stop','message':{'content':null,'refusal':'I cannot.'}}]}
            RESPONSES | true  | content_filter   | {'status':'incomplete','incomplete_details':{'reason':'content_filter'},'output':[]}
            RESPONSES | true  | I cannot         | {'status':'completed','output':[{'type':'message','content':[{'type':'refusal','refusal':'I cannot.'}]}]}
            RESPONSES | false | cancelled        | {'status':'cancelled','output':[{'type':'message','content':[{'type':'output_text','text':'The'}]}]}
            MESSAGES  | true  | refusal          | {'stop_reason':'refusal','content':[{'type':'text','text':'The'}]}
            """)
    void onlyAGoodReasonEndsAnAnswer(ModelApi api, boolean refused, String words, String body) {
        var world = new World("whole").first(200, body);
        world.api = api;
        assertFails(refused ? NoAnswerException.class : SwarmException.class, words, world);
        assertEquals("whole", world.run());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | anthropic-workspace-id is required when authenticating with this key         | --header
            404 | model: claude-hiaku                                                          | check llm.model
            400 | Function tools are not supported in /v1/chat/completions. Use /v1/responses. | set llm.api: responses
            400 | Unsupported value: temperature does not support 0.2 with this model.         | llm.options
            404 | The model gpt-5-mini does not exist                                          | check llm.model
            401 | Who are you?                                                                 | llm.secretRef
            """)
    void anErrorSaysWhatToChange(int status, String message, String advice) {
        var error = assertThrows(SwarmException.class,
                new World("").first(status, "{'error':{'message':'" + message + "'}}")::run);
        assertEquals(GatewayProtocol.UPSTREAM_FAILED, error.code());
        assertTrue(String.valueOf(error.getMessage()).contains(advice), error::toString);
    }

    @Test
    void geminisWordsForAFullContextAreKnown() {
        assertFails(NoAnswerException.class, "does not fit into the model's context", new World("").first(400,
                "[{'error':{'message':'The input token count (9) exceeds the maximum number of tokens allowed (8).'}}]"));
    }

    @Test
    void argumentsThatAreNotJsonAreNotSentBack() {
        var world = new World("done").first(200,
                "{'choices':[{'finish_reason':'tool_calls','message':{'tool_calls':[{'id':'c','function':{'name':'read','arguments':'{what'}}]}}]}");
        assertEquals("done", world.run());
        assertEquals(List.of("{}"), world.requests.getLast().findValuesAsText("arguments"));
        assertTrue(world.lastRequest().contains("not a JSON object"));
    }

    @Test
    void reasoningBeforeAnAnswerIsNotPartOfIt() {
        var world = new World("<think>Is it {\"n\": 6}?</think>\n{\"n\": 7}");
        world.answer = "{'type':'object'}";
        assertEquals("{\"n\":7}", world.run());
        assertEquals("Paris", new World("It may be Lyon.\n</think>\n\nParis").run());
        assertEquals("Write <think> and </think>.", new World("Write <think> and </think>.").run());
    }

    @Test
    void aNoticeFollowsAMessageOfTheAssistant() {
        var world = new World(">read a", "done");
        world.spent = 0.95;
        world.run();
        assertEquals(List.of("system", "user", "assistant", "tool", "assistant", "user"),
                world.requests.getLast().findValuesAsText("role"));
    }

    @Test
    void anthropicCachesTheHistoryAndGetsThinkingOnlyAfterAnUnchangedPrefix() {
        var world = new World(">read long", ">read long", ">read long", ">read a", "seven", "7");
        world.api = ModelApi.MESSAGES;
        world.answer = "{'type':'integer'}";
        world.longestRequest = 40_000;
        world.run();
        // The fourth request has lost the first outputs, and the last one has no tools.
        assertEquals(List.of(0, 1, 2, 1, 2, 0),
                world.requests.stream().map(request -> request.findValues("thinking").size()).toList());
        assertEquals(List.of(1, 1, 1, 1, 1, 0),
                world.requests.stream().map(request -> request.findValues("cache_control").size()).toList());
    }

    @Test
    void withMoreTurnsTheModelIsNoLongerHurried() {
        var world = new World(">write a", ">write b", "done");
        world.turns = 2;
        assertFails(SwarmException.class, "--turns", world);
        world.turns = 40;
        world.retried = true;
        assertEquals("done", world.run());
        assertEquals(List.of(Map.of("write a", 1, "write b", 1), List.of()), List.of(world.effects, world.warnings));
    }

    @Test
    void aPlainQuestionHasNoSystemPrompt() {
        var model = Fixtures.agentModel(new AgentModel.Choice("p", null, ModelApi.CHAT, null, List.of()), null, null,
                List.of(),
                null);
        assertEquals("",
                Prompts.of(model, "specialist", "What is the capital of France?", Map.of(), null,
                        Prompts.Work.WITHOUT_TOOLS).system());
    }

    @Test
    void aRetryAfterCutAnswersRepeatsNoTool() {
        var world = new World(">write a", "CUT", "CUT", "CUT", "done");
        assertFails(NoAnswerException.class, "cut off", world);
        world.retried = true;
        assertEquals(List.of("done", Map.of("write a", 1)), List.of(world.run(), world.effects));
    }

    @ParameterizedTest
    @EnumSource
    void sixtyLongEditsFitAContextOf128000Tokens(ModelApi api) {
        var world = new World(
                Stream.concat(Collections.nCopies(60, ">write " + "x".repeat(8_000)).stream(), Stream.of("done"))
                        .toArray(String[]::new));
        world.api = api;
        world.turns = 200;
        world.longestRequest = 3 * 128_000;
        assertEquals("done", world.run());
        assertTrue(world.warnings.getFirst().contains("long arguments were shortened"));
    }

    @ParameterizedTest
    @CsvSource({"MESSAGES, claude, 2", "CHAT, anthropic/claude, 2", "CHAT, openai/gpt, 0"})
    void claudeCachesWhatItemsShare(ModelApi api, String model, int marks) {
        var world = new World(">read a", "done");
        world.api = api;
        world.choice = new AgentModel.Choice("p", model, api, null, List.of());
        world.task = "rule ".repeat(900) + PromptData.block(PromptData.ITEM, "a.txt");
        world.run();
        assertEquals(List.of("rule ".repeat(900), "a").subList(0, marks),
                world.requests.getLast()
                        .findParents("cache_control")
                        .stream()
                        .map(block -> block.path("text").asText(block.path("content").asText()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"{}, '[0, 64000, 64000, 64000, 64000, 64000]'", "{\"max_tokens\": 9}, '[0, 0, 0, 0, 0, 0]'"})
    void onlyCutsInARowCountAndOnlyOurLimitGrows(String options, String limits) {
        var world = new World("CUT", "CUT", ">read a", "CUT", "CUT", "done");
        world.api = ModelApi.MESSAGES;
        world.choice = new AgentModel.Choice("p", null, world.api, options, List.of());
        assertEquals("done", world.run());
        assertEquals(limits,
                world.requests.stream().map(request -> request.path("max_tokens").asInt()).toList().toString());
    }

    @Test
    void aLimitForWhichTheModelHasNoRoomIsLowered() {
        var world = new World("done").first(400, "{'error':{'message':'max_tokens: 32000 > 8192'}}")
                .first(400,
                        "{'error':{'message':'maximum context length is 16000, and you requested 16384 output tokens'}}");
        world.api = ModelApi.MESSAGES;
        assertEquals("done", world.run());
        assertEquals(List.of(0, 16_384, 8_192),
                world.requests.stream().map(request -> request.path("max_tokens").asInt()).toList());
    }
}
