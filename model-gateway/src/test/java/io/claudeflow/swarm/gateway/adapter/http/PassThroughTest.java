package io.claudeflow.swarm.gateway.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassThroughTest {
    private static final AgentModel.Choice CHOICE = new AgentModel.Choice("p", "ours", ModelApi.CHAT,
            "{\"temperature\":0.2,\"seed\":1}", List.of());

    private static ModelRequest request(String path, String body) {
        return ModelRequest.of(HttpMethod.POST, path, null, Buffer.buffer(body.replace('\'', '"')), CHOICE, false);
    }

    @Test
    void onlyTheModelAndMissingOptionsChange() {
        assertEquals("{'model':'ours','seed':7,'x':[1.10,12345678901234567890],'temperature':0.2}",
                request("/chat/completions", "{'model':'theirs','seed':7,'x':[1.10,12345678901234567890]}").body()
                        .toString()
                        .replace('"', '\''));
        assertFalse(request("/messages/count_tokens", "{'model':'theirs'}").generates());
    }

    @Test
    void aRequestWithAFormatKeepsTheEffortOfTheOptions() {
        var choice = new AgentModel.Choice("p", "ours", ModelApi.MESSAGES, "{\"output_config\":{\"effort\":\"low\"}}",
                List.of());
        var body = ModelRequest
                .of(HttpMethod.POST, "/messages", null, Buffer.buffer("{\"output_config\":{\"format\":1}}"), choice,
                        false)
                .body()
                .toString();
        assertTrue(body.contains("{\"format\":1,\"effort\":\"low\"}"), body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"/messages/batches|{}", "/responses|{'background':true}",
        "/files|{}", "/responses/../files|{}",
        "/messagesx|{}"})
    void whatWouldEscapeTheBudgetIsRefused(String path, String body) {
        assertThrows(SwarmException.class, () -> request(path, body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "/chat/completions|{'choices':[],'usage':{'prompt_tokens':30,'completion_tokens':5,'prompt_tokens_details':{'cached_tokens':20}}}",
        "/chat/completions|{'choices':[{}],'x_groq':{'usage':{'prompt_tokens':30,'completion_tokens':5,'cached_tokens':20}}}",
        "/chat/completions|{'usage':{'prompt_tokens':30,'completion_tokens':5,'num_cached_tokens':20}}",
        "/messages|{'usage':{'input_tokens':4,'output_tokens':1,'iterations':[{'input_tokens':6,'cache_read_input_tokens':20,'output_tokens':4},{'input_tokens':4,'output_tokens':1}]}}",
        "/responses|{'response':{'usage':{'input_tokens':30,'output_tokens':5,'input_tokens_details':{'cached_tokens':20}}}}",
        "/messages|{'type':'message_start','message':{'usage':{'input_tokens':6,'cache_read_input_tokens':20,'cache_creation_input_tokens':4,'output_tokens':1}}};{'usage':{'output_tokens':5}}"})
    void aStreamIsPassedOnAndCountedHoweverItIsCut(String path, String events) {
        var stream = Stream.of(("{'text':'größer'};" + events).replace('\'', '"').split(";"))
                .map(event -> "data: " + event + "\r\n\r\n")
                .collect(Collectors.joining());
        var bytes = Buffer.buffer(stream);
        for (int size = 1; size < bytes.length(); size++) {
            var meter = new UsageMeter(request(path, "{'stream':true,'stream_options':{'include_usage':true}}"));
            var passed = Buffer.buffer();
            for (int at = 0; at < bytes.length(); at += size) {
                passed.appendBuffer(meter.events(bytes.getBuffer(at, Math.min(bytes.length(), at + size))));
            }
            assertEquals(stream, passed.toString());
            assertEquals(new TokenUsage(1, 30, 20, 5), meter.usage());
        }
    }

    @Test
    void aClientThatHasNotAskedForTheUsageDoesNotGetIt() {
        var request = request("/chat/completions", "{'stream':true}");
        assertTrue(request.body().toString().contains("\"include_usage\":true"));
        var meter = new UsageMeter(request);
        assertEquals("\ndata: [DONE]\n",
                meter.events(Buffer.buffer("data: {\"choices\":[],\"usage\":{\"prompt_tokens\":9}}\n\ndata: [DONE]\n"))
                        .toString());
        assertEquals(9, meter.usage().input());
    }

    @Test
    void missingUsageIsEstimated() {
        var meter = new UsageMeter(request("/responses", "{'input':'" + "word".repeat(100) + "'}"));
        var _ = meter.answer(Buffer.buffer("not JSON".repeat(10)));
        assertEquals(new TokenUsage(1, 106, 0, 20), meter.usage());
    }

    @ParameterizedTest
    @CsvSource({"http://h:1,http://h:1/v1/messages", "http://h/v1/,http://h/v1/messages",
        "http://h/api/v2/chat/completions,http://h/api/v2/messages",
        "https://h/openai?api-version=1,https://h/openai/messages?api-version=1"})
    void anEndpointMayBeWrittenInTheUsualWays(String endpoint, String url) {
        assertEquals(url, Provider.url(endpoint, "/messages"));
    }

    @ParameterizedTest
    @CsvSource({"429,'',400,true", "429,insufficient_quota,0,false", "429,'',600,false", "529,'',10,true",
        "429,rate_limit_error enforced_spend_limit_reached,0,false", "500,error parsing tool call,0,false",
        "503,'',40,false", "400,'',0,false", "401,'',0,false"})
    void onlyPassingFailuresAreRetried(int status, String body, int failingSeconds, boolean retried) {
        assertEquals(retried ? Optional.of(Duration.ofSeconds(2)) : Optional.empty(),
                new RetryRule(false, false).pause(status, MultiMap.caseInsensitiveMultiMap().add("retry-after", "2"),
                        body,
                        Duration.ofSeconds(failingSeconds)));
    }

    @Test
    void aStreamWithoutUsageIsEstimatedFromItsText() {
        var meter = new UsageMeter(request("/chat/completions", "{'stream':true}"));
        var _ = meter.events(Buffer.buffer(
                ("data: {\"choices\":[{\"delta\":{\"content\":\"" + "ab\\n".repeat(50_000) + "\"}}]}\n\n").repeat(2)));
        assertEquals(100_000, meter.usage().output());
    }

    @Test
    void reasoningThatIsOnlyInTheTotalCounts() {
        var meter = new UsageMeter(request("/chat/completions", "{}"));
        meter.answer(Buffer.buffer("{\"usage\":{\"prompt_tokens\":30,\"completion_tokens\":5,\"total_tokens\":135}}"));
        assertEquals(new TokenUsage(1, 30, 0, 105), meter.usage());
    }
}
