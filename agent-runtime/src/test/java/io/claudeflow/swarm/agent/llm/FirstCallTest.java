package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.agent.llm.ConversationLoop.CutPolicy;
import io.claudeflow.swarm.mesh.agent.v1.PauseEnd;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The response format and the form with which one call is enough for a task without tools. */
class FirstCallTest {
    private static final String CLOSED = "{'type':'object','additionalProperties':false,'properties':{'n':{'type':'integer'}}}";
    private static final String OPEN = "{'type':'object','properties':{'n':{'type':'integer'}}}";
    private static final String ANSWER = "{\"n\":7}";
    private static final JsonNode REQUEST = World.json("{'messages':[],'response_format':{'type':'json_schema'}}");

    private static Entry.Prompt prompt(ModelApi api, @Nullable String options, String schema) {
        var model = Fixtures.agentModel(new AgentModel.Choice("p", "m", api, options, List.of()), null, null, List.of(),
                null);
        return Prompts.of(model, "specialist", "Count.", Map.of(), World.json(schema), Prompts.Work.WITHOUT_TOOLS);
    }

    /** Returns for each request whether it had a format. */
    private static List<Boolean> run(World world, @Nullable String options, String schema) {
        var work = new Assignment(prompt(world.api, options, schema), List.of(), World.json(schema), 40, null,
                PauseEnd.getDefaultInstance(), false, null, "", false);
        assertEquals(new ConversationLoop.Answered(ANSWER),
                new ConversationLoop(new Conversation(world, null), work, world, new JsonSchemas(), CutPolicy.ASK_AGAIN)
                        .run(_ -> {}));
        return world.requests.stream().map(request -> request.has(Dialect.of(world.api).formatField())).toList();
    }

    @ParameterizedTest
    @EnumSource
    void theFirstCallHasTheFormatAndTheForm(ModelApi api) {
        var world = new World(ANSWER);
        world.api = api;
        assertEquals(List.of(true), run(world, null, CLOSED));
        assertTrue(world.lastRequest().contains("{\\\"n\\\": integer}"), world::lastRequest);
    }

    @Test
    void aFormatHasNoLimitThatAServerWouldEnforceByChangingAValue() {
        var schema = World
                .json("""
                        {'type':'object','required':['format'],'properties':{
                         'format':{'type':'array','maxItems':2,'items':{'type':'string','format':'date','maxLength':9,'pattern':'^a'}},
                         'n':{'type':['number','null'],'minimum':0}}}""");
        assertEquals(World.json("""
                {'type':'object','required':['format'],'additionalProperties':true,'properties':{
                 'format':{'type':'array','items':{'type':'string'}},'n':{'type':['number','null']}}}"""),
                AnswerFormat.of(schema, AnswerFormat.OpenObjects.STAY_OPEN).orElseThrow());
    }

    @Test
    void anOpenObjectIsClosedForClaudeOnlyInARepair() {
        var world = new World("seven", ANSWER);
        world.api = ModelApi.MESSAGES;
        assertEquals(List.of(false, true), run(world, null, OPEN));
    }

    @Test
    void aValueOfAnyTypeHasAFormatOnlyInARepair() {
        var world = new World("seven", ANSWER);
        assertEquals(List.of(false, true), run(world, null, "{'type':'object','properties':{'n':{'maximum':9}}}"));
        assertFalse(world.requests.getLast().path("response_format").toString().contains("maximum"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"response_format\":{\"type\":\"text\"}}", "{\"web_search_options\":{}}"})
    void theUsersOwnFormatAndTheProvidersToolsAreLeftAlone(String options) {
        assertEquals(List.of(false), run(new World(ANSWER), options, CLOSED));
    }

    @Test
    void theCallAfterAnEmptyAnswerHasNoFormat() {
        var world = new World(ANSWER).first(200, "{'choices':[{'finish_reason':'stop','message':{'content':''}}]}");
        assertEquals(List.of(true, false), run(world, null, CLOSED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties':{'a':{'type':['string','null'],'format':'date'},'b':{'type':'number'}},'required':['b']} | {'b': number, 'a': 'YYYY-MM-DD' or null}
            {'type':'array','items':{'$ref':'#/$defs/x'},'$defs':{'x':{'anyOf':[{'enum':['a','b']},{'type':'null'}]}}} | ['a' or 'b' or null, ...]
            """)
    void theFormShowsEachFieldWithItsType(String schema, String form) {
        var line = AnswerForm.line(World.json(schema), false);
        assertTrue(line.contains("form: " + form.replace('\'', '"')), line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'type':'object'}", "{'type':'string'}", "{'$ref':'#'}",
        "{'properties':{'a':{'$ref':'#'},'b':{'$ref':'#'},'c':{'$ref':'#'},'d':{'$ref':'#'},'e':{'$ref':'#'}}}"})
    void aSchemaWithoutAShortFormGetsNone(String schema) {
        assertEquals("", AnswerForm.line(World.json(schema), false));
    }

    @ParameterizedTest
    @CsvSource({"25/12/2018, 2018-12-25", "12-25-2018, 2018-12-25", "4.4.2018, 2018-04-04", "2018/3/4, 2018-03-04",
        "03/04/2018, 03/04/2018", "25/12/18, 25/12/18", "31/02/2018, 31/02/2018"})
    void aCopiedDateIsConvertedIfItHasOneReading(String copied, String converted) {
        var schema = World.json("""
                {'properties':{'code':{'type':'string'},'days':{'items':{'$ref':'#/$defs/day'}}},
                 '$defs':{'day':{'anyOf':[{'type':'string','format':'date'},{'type':'null'}]}}}""");
        var form = "{\"code\":\"25/12/2018\",\"days\":[\"%s\",null],\"sum\":1.10}";
        var conversation = Conversation.unstored(prompt(ModelApi.CHAT, null, OPEN));
        new Turns(conversation, new World(form.formatted(copied)), null, null, false).next(List.of(), schema);
        assertEquals(form.formatted(converted), conversation.all(Entry.Reply.class).findFirst().orElseThrow().text());
    }

    @Test
    void aCorrectionSaysHowToWriteADate() {
        assertTrue(new JsonSchemas().problem(World.json("{'format':'date'}"), World.json("'03/04/2018'"))
                .orElseThrow()
                .contains("YYYY-MM-DD"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"n":12} | {"n":2}  | {"n":2}
            {"n":12} | {"n":13} | {"n":12}
            {"n":12} | sorry    | {"n":12}
            sorry    | {"n":13} | {"n":13}
            """)
    void anItemKeepsItsBestAnswerAfterOneCorrection(String first, String second, String result) {
        var schema = "{'type':'object','properties':{'n':{'type':'integer','maximum':9}}}";
        var work = new Assignment(prompt(ModelApi.CHAT, null, schema), List.of(), World.json(schema), 40, null,
                PauseEnd.getDefaultInstance(), false, null, "", false);
        var world = new World(first, second);
        assertEquals(new ConversationLoop.Answered(result),
                new ConversationLoop(new Conversation(world, null), work, world, new ItemSchemas(new JsonSchemas()),
                        CutPolicy.ASK_AGAIN)
                        .run(_ -> {}));
        assertEquals(2, world.requests.size());
        assertThrows(NoAnswerException.class, () -> run(new World("{\"n\":12}"), null, schema));
    }

    @Test
    void aConversationThatBeganWithoutTheFormContinues() {
        var conversation = Conversation.unstored(new Entry.Prompt(ModelApi.CHAT, "",
                "Count.\n\nYour last message has to be only JSON that fits this schema: " + World.json(OPEN), null));
        assertTrue(conversation.hasPrompt(prompt(ModelApi.CHAT, null, OPEN), false));
        assertFalse(conversation.hasPrompt(prompt(ModelApi.CHAT, null, CLOSED), false));
    }

    @ParameterizedTest
    @CsvSource({"400, This response_format type is unavailable now", "422, unknown field",
        "500, JSON schema conversion failed"})
    void manyItemsMeetARefusalOnce(int status, String message) {
        var refusals = new FormatRefusals();
        var refused = new AtomicInteger();
        var served = new AtomicInteger();
        Model model = (_, request) -> {
            boolean refuses = request.has("response_format");
            (refuses ? refused : served).incrementAndGet();
            return new Model.Answer(refuses ? status : 200, message, 0);
        };
        try (var items = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 50).forEach(_ -> items.execute(() -> refusals.call("m", model, ModelApi.CHAT, REQUEST)));
        }
        assertEquals(List.of(1, 50), List.of(refused.get(), served.get()));
        refusals.call("another", model, ModelApi.CHAT, REQUEST);
        assertEquals(2, refused.get());
    }

    @ParameterizedTest
    @CsvSource({"400, context_length_exceeded, 1", "401, invalid_api_key, 1", "400, the picture is broken, 2"})
    void aRefusalForAnotherReasonIsNotRemembered(int status, String message, int calls) {
        var refusals = new FormatRefusals();
        var world = new World(ANSWER);
        IntStream.range(0, calls).forEach(_ -> world.canned.add(new Model.Answer(status, message, 0)));
        assertEquals(status, refusals.call("m", world, ModelApi.CHAT, REQUEST).status());
        assertEquals(200, refusals.call("m", world, ModelApi.CHAT, REQUEST).status());
        assertEquals(List.of(calls + 1, REQUEST), List.of(world.requests.size(), world.requests.getLast()));
    }
}
