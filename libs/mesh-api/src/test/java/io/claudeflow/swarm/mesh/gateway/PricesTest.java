package io.claudeflow.swarm.mesh.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PricesTest {
    private static final String OPENAI = "https://api.openai.com/v1";
    private static final Instant NOW = Instant.parse("2026-08-21T12:00:00Z");

    private static GatewayConfig.Provider provider(String endpoint, Map<String, GatewayConfig.Price> prices) {
        return new GatewayConfig.Provider(endpoint, null, Map.of(), null, false, Map.of(), prices, 0);
    }

    private static Prices prices(GatewayConfig.Provider provider) {
        return new Prices(new GatewayConfig(Map.of("p", provider), List.of(), SwarmBudget.NONE, Map.of()));
    }

    private static Optional<Prices.Known> find(String endpoint, String model, long input, Instant at) {
        var provider = provider(endpoint, Map.of());
        return prices(provider).find(provider, model, input, at);
    }

    private static GatewayConfig.Price typed(@Nullable String currency) {
        return new GatewayConfig.Price(BigDecimal.TEN, BigDecimal.TEN, BigDecimal.ONE, BigDecimal.TEN, currency);
    }

    @ParameterizedTest
    @CsvSource({"https://api.openai.com/v1, gpt-5-mini, 1000, 2026-08-21T12:00:00Z, 0.25",
        "https://api.openai.com:443, GPT-5-Mini-2025-08-07, 1000, 2026-08-21T12:00:00Z, 0.25",
        "https://mine.openai.azure.com/openai/v1, gpt-5-mini, 1000, 2026-08-21T12:00:00Z, 0.25",
        "https://api.anthropic.com, claude-sonnet-4-5, 200000, 2026-08-21T12:00:00Z, 3",
        "https://api.anthropic.com, claude-sonnet-4-5, 200001, 2026-08-21T12:00:00Z, 6",
        "https://api.anthropic.com, claude-sonnet-5-6, 1000, 2027-01-08T12:00:00Z, 2",
        "https://api.anthropic.com, claude-haiku-4-5-20251001, 1000, 2027-01-08T12:00:00Z, 1",
        "https://api.openai.com/v1, gpt-5-mini-20250807, 1000, 2026-08-21T12:00:00Z, 0.25",
        "https://api.openai.com/v1, o3, 1000, 2025-06-09T23:59:59Z, 10",
        "https://api.openai.com/v1, o3, 1000, 2025-06-10T00:00:00Z, 2",
        "https://api.deepseek.com, deepseek-chat, 1000, 2025-08-21T16:29:59Z, 0.27",
        "https://api.deepseek.com, deepseek-chat, 1000, 2025-08-21T16:30:00Z, 0.135"})
    void theTableHasTiersDatesAndHours(String endpoint, String model, long input, Instant at, double dollars) {
        var known = find(endpoint, model, input, at).orElseThrow();
        assertEquals(dollars, known.price().input().doubleValue());
        assertEquals(new CostBasis("USD", Prices.readTable(), false), known.basis());
    }

    @ParameterizedTest
    @CsvSource({"https://llm.example.com/v1, gpt-5", "https://api.openai.com.example.com/v1, gpt-5",
        "https://api.openai.com@example.com/v1, gpt-5", "https://example.com/api.openai.com, gpt-5",
        "https://example.com/.googleapis.com, gemini-2.5-pro", "https://mine.azure-api.net/v1, gpt-5",
        "https://api.openai.com/v1, no-such-model", "http://127.0.0.1:4000/v1, gpt-5",
        "http://127.0.0.1:11434/v1, gpt-oss:120b-cloud", "https://api.perplexity.ai, sonar"})
    void anotherServerOrModelHasNoPrice(String endpoint, String model) {
        assertEquals(Optional.empty(), find(endpoint, model, 1, NOW));
    }

    @ParameterizedTest
    @CsvSource({"https://api.anthropic.com, claude-sonnet-5-99", "https://api.anthropic.com, claude-opus-4-10",
        "https://api.anthropic.com, claude-haiku-4-5-1-20270101",
        "https://bedrock-runtime.us-east-1.amazonaws.com, global.anthropic.claude-opus-4-8-1-v1:0",
        "https://generativelanguage.googleapis.com/v1beta/openai, gemini-3.6-flash-nano"})
    void aNewerModelDoesNotGetThePriceOfOneWithAShorterName(String endpoint, String model) {
        assertEquals(Optional.empty(), find(endpoint, model, 1, NOW));
    }

    @Test
    void eachModelOfTheManualHasAPrice() throws IOException {
        var endpoints = Map.of("openai", OPENAI, "anthropic", "https://api.anthropic.com", "gemini",
                "https://generativelanguage.googleapis.com/v1beta/openai", "openrouter",
                "https://openrouter.ai/api/v1");
        // A command names the provider, and a manifest has its address. Placeholders are in capitals.
        var named = Pattern.compile("(?:(?<![\\w/.-])(" + String.join("|", endpoints.keySet())
                + ")/|endpoint: \"?(https://(?![\\w.]*example)[a-z0-9./]+)\"?[,\\s]+model: )([a-z][\\w./-]*\\w)");
        var models = new HashSet<List<String>>();
        try (var docs = Files.walk(Path.of("../../docs"))) {
            for (var page : Stream
                    .concat(docs, Stream.of(Path.of("../../README.md"), Path.of("../../examples/README.md")))
                    .filter(file -> file.toString().endsWith(".md")
                            && !file.toString().matches(".*/(adr|upgrading)/.*"))
                    .toList()) {
                named.matcher(Files.readString(page))
                        .results()
                        .forEach(found -> models.add(List.of(
                                found.group(1) == null
                                        ? found.group(2)
                                        : Objects.requireNonNull(endpoints.get(found.group(1))),
                                found.group(3))));
            }
        }
        assertEquals(Set.copyOf(endpoints.values()), models.stream().map(List::getFirst).collect(Collectors.toSet()));
        assertEquals(List.of(),
                models.stream().filter(model -> find(model.getFirst(), model.getLast(), 1, NOW).isEmpty()).toList());
    }

    @Test
    void ollamaOnThisMachineAndTheSwarmsOwnModelAreFree() {
        var own = new GatewayConfig.Provider("http://demo-llm:8080/v1", null, Map.of(), null, true, Map.of(), Map.of(),
                0);
        assertTrue(prices(own).find(own, "local", 1, NOW).orElseThrow().isFree());
        assertTrue(find("http://127.0.0.1:11434/v1", "qwen3", 1, NOW).orElseThrow().isFree());
    }

    @Test
    void aPriceInDollarsComesBeforeTheTable() {
        var provider = provider(OPENAI, Map.of("gpt-5", typed("USD")));
        assertEquals(Optional.of(new Prices.Known(typed("USD"), CostBasis.EXACT_DOLLARS)),
                prices(provider).find(provider, "gpt-5", 1, NOW));
        assertTrue(prices(provider).find(provider, "gpt-5-mini", 1, NOW).isPresent());
    }

    @Test
    void aSwarmWithAPriceWithoutACurrencyUsesOnlySuchPrices() {
        var provider = provider(OPENAI, Map.of("gpt-5", typed(null), "o3", typed("USD")));
        var prices = prices(provider);
        assertFalse(prices.inDollars());
        assertEquals(CostBasis.NONE, prices.find(provider, "gpt-5", 1, NOW).orElseThrow().basis());
        assertEquals(Optional.empty(), prices.find(provider, "gpt-5-mini", 1, NOW));
        assertEquals(Optional.empty(), prices.find(provider, "o3", 1, NOW));
    }

    /** The variable names the output of config/prices/compare.py. */
    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_PRICES", matches = ".+")
    void theTableAgreesWithTheLibraryOfItsSource() throws IOException {
        var calls = Files.readAllLines(Path.of(System.getenv("SWARM_TEST_PRICES")));
        assertFalse(calls.isEmpty());
        assertEquals(List.of(), calls.stream().filter(call -> !agrees(call.split("\t", -1))).limit(20).toList());
    }

    private static boolean agrees(String[] call) {
        var usage = new TokenUsage(1, Long.parseLong(call[3]), Long.parseLong(call[4]), Long.parseLong(call[6]));
        var cost = find(call[0], call[1], usage.input(), Instant.parse(call[2]))
                .map(known -> known.price().of(usage, Long.parseLong(call[5])));
        return call[7].matches("unknown|left out")
                ? cost.isEmpty()
                : cost.filter(ours -> ours.compareTo(new BigDecimal(call[7])) == 0).isPresent();
    }
}
