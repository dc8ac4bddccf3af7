package io.claudeflow.swarm.mesh.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlexTierTest {
    @ParameterizedTest
    @CsvSource({"https://api.openai.com/v1, gpt-6-luna, RESPONSES, false", "https://api.openai.com/v1, o3, CHAT, false",
        "https://generativelanguage.googleapis.com/v1beta/openai, gemini-3.8-flash, CHAT, false",
        "https://llm.example.com/v1, gpt-4o, CHAT, false", "https://api.openai.com/v1, gpt-4o-mini, CHAT, true",
        "https://api.anthropic.com, claude-haiku-5-5, CHAT, true", "https://llm.example.com/v1, any, MESSAGES, true",
        "https://api.groq.com/openai/v1, openai/gpt-oss-120b, CHAT, true",
        "http://127.0.0.1:11434/v1, qwen3, CHAT, true"})
    void onlyAModelThatIsKnownToLackTheTierIsRefusedInAdvance(String endpoint, String model, ModelApi api,
            boolean refused) {
        var provider = new GatewayConfig.Provider(endpoint, null, Map.of(), null, false, Map.of(), Map.of(), 0);
        assertEquals(refused, FlexTier.problem(provider, model, api).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"gpt-6-luna, 0.5", "gemini-3.8-flash, 0.5", "gemini-2.5-flash, 1", "models/gemini-3.1-pro-preview, 1"})
    void allPricesAreHalvedExceptThatOfTheCacheOfOlderGeminiModels(String model, double cacheRead) {
        var price = FlexTier.price(new GatewayConfig.Price(BigDecimal.TEN, BigDecimal.valueOf(30), BigDecimal.ONE,
                BigDecimal.valueOf(12), "USD"), model);
        assertEquals(List.of(5.0, 15.0, cacheRead, 6.0),
                Stream.of(price.input(), price.output(), price.cacheRead(), price.cacheWrite())
                        .map(BigDecimal::doubleValue)
                        .toList());
    }
}
