package io.claudeflow.swarm.jobs.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModelPricesTest {
    private static final String OPENAI = "https://api.openai.com/v1";
    private static final String MODELS = """
            'languageModels': [{'name': 'free', 'endpoint': 'http://127.0.0.1:11434/v1', 'model': 'qwen3'}, {'name': 'own'},
              {'name': 'paid', 'endpoint': 'https://api.openai.com/v1', 'model': 'gpt-5'},
              {'name': 'proxy', 'endpoint': 'http://127.0.0.1:4000/v1', 'model': 'gpt-5'},
              {'name': 'backed', 'endpoint': 'https://api.openai.com/v1', 'model': 'gpt-5', 'fallbacks': [{'endpoint': 'https://example.com', 'model': 'other'}]}]""";

    private static ObjectNode json(String text) {
        return Json.read(text.replace('\'', '"'), ObjectNode.class);
    }

    private static KubeObject swarm(String spec) {
        return new KubeObject(json("{'metadata': {'name': 'demo', 'namespace': 'default'}, 'spec': {" + spec + "}}"));
    }

    @Test
    void onlyTheModelsOfTheTaskAndTheirFallbacksCount() {
        var swarm = swarm(MODELS + ", 'defaultLanguageModels': ['free', 'own', 'paid']");
        assertEquals(new ModelPrices(true, List.of(), 1), ModelPrices.of(swarm, List.of()));
        assertEquals(new ModelPrices(true, List.of(), 0), ModelPrices.of(swarm, List.of("free")));
        assertEquals(new ModelPrices(true, List.of("gpt-5"), 1), ModelPrices.of(swarm, List.of("proxy", "paid")));
        assertEquals(new ModelPrices(true, List.of("other"), 1), ModelPrices.of(swarm, List.of("backed")));
    }

    @Test
    void aTaskWithoutModelsHasThoseOfTheAgents() {
        assertEquals(new ModelPrices(true, List.of(), 1), ModelPrices
                .of(swarm(MODELS + ", 'agentTemplate': {'llm': {'endpoint': '" + OPENAI + "', 'model': 'o3'}}"),
                        List.of()));
        assertEquals(new ModelPrices(true, List.of(), 0),
                ModelPrices.of(swarm("'agentTemplate': {'llm': {}}"), List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "$3,$15", ",5", "-1,2", "1,2,3,4,5", "1e3,1", ""})
    void aWrongPriceIsRefused(String price) {
        assertThrows(SwarmException.class, () -> PriceOption.check(price, swarm("")));
    }

    @Test
    void dollarsAreNotAddedToPricesWithoutACurrency() {
        PriceOption.check("3, 15, .3", swarm(MODELS));
        assertThrows(SwarmException.class, () -> PriceOption.check("3,15",
                swarm("'agentTemplate': {'llm': {'prices': {'m': {'input': 1, 'output': 1}}}}")));
    }

    @Test
    void aPriceInDollarsStaysWithItsModelAndItsEndpoint() {
        var llm = json("{'endpoint': 'https://example.com', 'model': 'gpt-5'}");
        PriceOption.write("1,2", llm);
        for (var choice : List.of(List.of("https://example.com", "gpt-5", "true"),
                List.of("https://example.com", "o3", "false"), List.of(OPENAI, "gpt-5", "false"))) {
            var inherited = llm.deepCopy();
            PriceOption.dropForeign(inherited, llm, new ModelChoice(choice.get(0), choice.get(1), null, null, null));
            assertEquals(choice.get(2), String.valueOf(inherited.has("prices")), choice::toString);
        }
    }
}
