package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small answers in the shapes of recorded ones, and requests in the shapes that providers accept. */
class ProviderQuirksTest {
    private static World world(ModelApi api, String... script) {
        var world = new World(script);
        world.api = api;
        return world;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CHAT      | {'choices':[{'finish_reason':'','message':{'content':'4','refusal':''}}]}
            CHAT      | {'choices':[{'finish_reason':null,'message':{'content':'4'}}]}
            RESPONSES | {'output':[{'type':'message','content':[{'type':'output_text','text':'4'}]}]}
            MESSAGES  | {'stop_reason':null,'content':[{'type':'text','text':'4'}]}
            """)
    void anAnswerWithoutAFinishReasonHasAWarning(ModelApi api, String body) {
        var world = world(api, "unused").first(200, body);
        assertEquals("4", world.run());
        assertTrue(world.warnings.getFirst().contains("no finish reason"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            400 | You wrote: rate_limit   | {'error':{'code':'tool_use_failed','message':'no name','failed_generation':'rate_limit'}}
            500 | error parsing tool call | {'error':{'message':'error parsing tool call: raw={'}}
            200 | MALFORMED_FUNCTION_CALL | {'choices':[{'finish_reason':'function_call_filter: MALFORMED_FUNCTION_CALL'}]}
            """)
    void theModelIsToldOfACallThatTheProviderCannotParse(int status, String words, String body) {
        var world = new World("done").first(status, body);
        assertEquals("done", world.run());
        assertTrue(world.lastRequest().contains(words), world::lastRequest);
        var stubborn = new World("done").first(status, body).first(status, body).first(status, body);
        assertTrue(String.valueOf(assertThrows(NoAnswerException.class, stubborn::run).getMessage())
                .contains("llm.model"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            MESSAGES  | schema_enforcement_failed | {'stop_reason':'schema_enforcement_failed','content':[{'type':'tool_use','id':'lost','name':'read','input':{'what':'a'}}]}
            MESSAGES  | cut off                   | {'stop_reason':'server_timeout','content':[{'type':'text','text':'lost'}]}
            RESPONSES | cut off                   | {'status':'incomplete','incomplete_details':{'reason':'reasoning_deadline_exceeded'},'output':[{'id':'lost','type':'reasoning'}]}
            """)
    void anAnswerThatTheProviderHasStoppedIsDiscardedAndTheModelIsTold(ModelApi api, String words, String body) {
        var world = world(api, "done").first(200, body);
        assertEquals("done", world.run());
        assertTrue(world.lastRequest().contains(words) && !world.lastRequest().contains("lost"), world::lastRequest);
    }

    @Test
    void callsWithoutAnIdOfTheirOwnGetOne() {
        var body = "{'choices':[{'finish_reason':'tool_calls','message':{'tool_calls':[{'id':'',F},{'id':null,F},{F}]}}]}"
                .replace("F", "'function':{'name':'read','arguments':{'what':'a'}}");
        var world = new World("done").first(200, body).first(200, body);
        assertEquals("done", world.run());
        var ids = world.requests.getLast().findValuesAsText("tool_call_id");
        assertEquals(6, Set.copyOf(ids).size());
        assertEquals(ids, world.requests.getLast().findValuesAsText("id"));
    }

    @Test
    void aPausedTurnIsSentBackUnchangedAndANoticeWaitsForItsEnd() {
        var content = "[{'type':'text','text':'Searching.'},{'type':'server_tool_use','id':'s','input':{}}]";
        var world = world(ModelApi.MESSAGES, ">read a", "done").first(200,
                "{'stop_reason':'pause_turn','content':" + content + "}");
        world.turns = 3;
        world.canned.add(new Model.Answer(200, world.canned.remove().body(), 0.95));
        assertEquals("done", world.run());
        assertEquals(List.of("user", "assistant"), world.requests.get(1).findValuesAsText("role"));
        assertEquals(World.json(content), world.requests.get(1).at("/messages/1/content"));
        assertTrue(world.lastRequest().contains("nearly spent"));
    }

    @ParameterizedTest
    @CsvSource({"image_generation_call, true", "reasoning, false"})
    void aReplyWithoutTextIsSentBackUnlessItIsOnlyReasoning(String type, boolean sent) {
        var world = world(ModelApi.RESPONSES, "done").first(200,
                "{'status':'completed','output':[{'id':'first','type':'" + type + "'}]}");
        assertEquals("done", world.run());
        assertEquals(sent, world.lastRequest().contains("first"));
    }

    @Test
    void storedFlawsAreRead() throws IOException {
        var world = world(ModelApi.MESSAGES, "unused");
        var stored = Files.readString(Path.of("src/test/resources/golden/conversation-1-flaws.json"));
        world.checkpoint = stored;
        assertEquals(JsonValues.parse(stored), JsonValues.parse(new Conversation(world, stored).json()));
        assertEquals("7", world.run());
        assertEquals(2, world.warnings.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            402 | {'error':{'message':'Payment required'}}
            429 | {'error':{'code':'insufficient_quota'}}
            429 | [{'error':{'message':'Your project has exceeded its monthly spending cap.','status':'RESOURCE_EXHAUSTED'}}]
            429 | [{'error':{'message':'Your prepayment credits are depleted.','status':'RESOURCE_EXHAUSTED'}}]
            429 | {'error':{'code':'project_spend_limit_exceeded'}}
            429 | {'error':{'type':'rate_limit_error','details':{'error_code':'enforced_spend_limit_reached'}}}
            """)
    void aSpentQuotaEndsTheStepAndKeepsTheConversation(int status, String body) {
        var error = assertThrows(NoAnswerException.class, new World("").first(status, body)::run);
        assertTrue(error.resumable() && String.valueOf(error.getMessage()).contains("quota or credit is spent"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'anyOf':[{'properties':{'a':{}},'required':['a']},{'properties':{'b':{}},'required':['b']}]}                    | {'a':{},'b':{}}                           | []
            {'oneOf':[{'properties':{'a':{'const':1}},'required':['a']},{'properties':{'a':{'const':2}},'required':['a']}]} | {'a':{'anyOf':[{'const':1},{'const':2}]}} | ['a']
            {'allOf':[{'$ref':'#/$defs/x'},{'required':['a']}],'$defs':{'x':{'properties':{'a':{}}}}}                       | {'a':{}}                                  | ['a']
            {'anyOf':[{'properties':{'a':{}}},{'properties':{'b':{'$ref':'#/anyOf/0/properties/a'}}}]}                      | {'a':{},'b':{'$ref':'#/$defs/originalArguments/anyOf/0/properties/a'}} | []
            {'$ref':'#'}                                                                                                    | {}                                        | []
            {}                                                                                                              | {}                                        | []
            """)
    void theSchemaOfAToolBecomesAPlainObject(String schema, String properties, String required) {
        var given = World.json(schema);
        var sent = ProviderSchemas.ofTool(given);
        assertEquals(List.of(World.json("'object'"), World.json(properties), World.json(required)),
                List.of(sent.path("type"), sent.path("properties"), sent.withArray("required")));
        assertFalse(sent.has("anyOf") || sent.has("oneOf") || sent.has("allOf") || sent.has("$ref"));
        assertEquals(World.json(schema), given);
    }

    @Test
    void claudeGetsAClosedSchemaInOneRequest() {
        var world = world(ModelApi.MESSAGES, "seven", "{\"n\":[{\"m\":7}]}");
        world.answer = "{'type':'object','properties':{'n':{'type':'array','maxItems':2,'items':{'$ref':'#/$defs/x'}}},"
                + "'$defs':{'x':{'type':'object','properties':{'m':{'type':'integer','minimum':1}}}}}";
        world.run();
        assertEquals(
                World.json("{'type':'object','additionalProperties':false,'properties':{'n':{'type':'array','items':"
                        + "{'type':'object','additionalProperties':false,'properties':{'m':{'type':'integer'}}}}}}"),
                world.requests.get(1).at("/output_config/format/schema"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'type':'object'}", "{'type':'array'}",
        "{'type':'object','properties':{'next':{'$ref':'#'}}}",
        "{'type':'object','properties':{'a':{'type':'string'}},'additionalProperties':{'type':'string'}}"})
    void aSchemaThatCannotBeClosedIsNoFormat(String schema) {
        assertEquals(Optional.empty(), AnswerFormat.of(World.json(schema), AnswerFormat.OpenObjects.ARE_CLOSED));
    }

    @ParameterizedTest
    @CsvSource({"RESPONSES, gpt-5.6-sol, 1", "CHAT, openai/gpt-6.1-sol, 1", "RESPONSES, gpt-5.5, 0",
        "CHAT, gpt-oss-20b, 0"})
    void openAiCachesOnlyWhatItemsShare(ModelApi api, String model, int marks) {
        var world = world(api, "done").first(400, "{'error':{'message':'Unknown parameter: prompt_cache_options'}}");
        if (marks == 0) {
            world.canned.clear();
        }
        var conversation = new Conversation(world, null);
        conversation.add(new Entry.Prompt(api, "", "rule ".repeat(900) + PromptData.block(PromptData.ITEM, "a.txt"),
                new AgentModel.Choice("p", model, api, null, List.of())));
        new Turns(conversation, world, null, null, false).next(List.of(), null);
        var first = world.requests.getFirst();
        assertEquals(List.of(marks, marks),
                List.of(first.findValues("prompt_cache_breakpoint").size(),
                        first.findValues("prompt_cache_options").size()));
        assertFalse(world.lastRequest().contains("prompt_cache"));
    }
}
