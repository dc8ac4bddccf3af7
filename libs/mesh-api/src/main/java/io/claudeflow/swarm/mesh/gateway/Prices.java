package io.claudeflow.swarm.mesh.gateway;

import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the prices of a swarm's models. Immutable. */
public final class Prices {
    private static final GatewayConfig.Price FREE = new GatewayConfig.Price(BigDecimal.ZERO, BigDecimal.ZERO,
            BigDecimal.ZERO, BigDecimal.ZERO, null);
    /** Any other server on this machine may be a proxy for a provider that charges. */
    private static final Pattern OLLAMA = Pattern.compile("http://(127\\.0\\.0\\.1|localhost|\\[::1]):11434(/.*)?");
    /** Ollama passes the calls of these models on to its own servers. */
    private static final Pattern OLLAMA_CLOUD = Pattern.compile(".*[:-]cloud");

    private final boolean inDollars;

    /** A price, and where it is from. */
    public record Known(GatewayConfig.Price price, CostBasis basis) {
        public boolean isFree() {
            return Stream.of(price.input(), price.output(), price.cacheRead(), price.cacheWrite())
                    .allMatch(part -> part.signum() == 0);
        }
    }

    /** The table is read when it is first needed. */
    private static final class Listed {
        static final PriceTable TABLE = PriceTable.read();
        /** The rates by endpoint and model. A search in the table tries hundreds of patterns, and each call needs its price twice. */
        static final LruCache<List<String>, List<PriceTable.Rate>> RATES = new LruCache<>(1_000);
    }

    /** Reads the table of prices and returns its date. It blocks, so call it before an event loop looks up a price. */
    public static String readTable() {
        return Listed.TABLE.date();
    }

    public Prices(GatewayConfig config) {
        inDollars = config.providers()
                .values()
                .stream()
                .flatMap(provider -> provider.prices().values().stream())
                .allMatch(price -> price.currency() != null);
    }

    /** False if the swarm has prices without a currency. It then uses only those, because dollars cannot be added to them. */
    public boolean inDollars() {
        return inDollars;
    }

    /** The price of a call with a prompt of that length at that time. It is empty if the price is not known. */
    public Optional<Known> find(GatewayConfig.Provider provider, String model, long inputTokens, Instant at) {
        var typed = Optional.ofNullable(provider.prices().get(model));
        if (!inDollars) {
            return typed.filter(price -> price.currency() == null).map(price -> new Known(price, CostBasis.NONE));
        }
        return typed.or(() -> runsHere(provider, model) ? Optional.of(FREE) : Optional.empty())
                .map(price -> new Known(price, CostBasis.EXACT_DOLLARS))
                .or(() -> provider.endpoint().startsWith("https://")
                        ? listed(provider.endpoint(), model, inputTokens, at)
                        : Optional.empty());
    }

    private static Optional<Known> listed(String endpoint, String model, long inputTokens, Instant at) {
        // The last rate that applies counts.
        for (var rate : Listed.RATES.get(List.of(endpoint, model), () -> Listed.TABLE.rates(endpoint, model))
                .reversed()) {
            if (rate.applies(inputTokens, at)) {
                return Optional
                        .of(new Known(rate.price(), new CostBasis(CostBasis.DOLLARS, Listed.TABLE.date(), false)));
            }
        }
        return Optional.empty();
    }

    /** The id in the table of the provider with that endpoint, such as {@code openai}. */
    static Optional<String> seller(String endpoint) {
        return endpoint.startsWith("https://")
                ? Listed.TABLE.seller(endpoint).map(PriceTable.Seller::id)
                : Optional.empty();
    }

    static boolean runsHere(GatewayConfig.Provider provider, String model) {
        return provider.local()
                || OLLAMA.matcher(provider.endpoint()).matches() && !OLLAMA_CLOUD.matcher(model).matches();
    }
}
