package io.claudeflow.swarm.mesh.gateway;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What is known in advance about the cheaper, slower tier that a task with {@code flex} asks for. The sources are the guides "Flex processing" of OpenAI
 * and "Flex inference" of the Gemini API, and the price lists of both.
 */
public final class FlexTier {
    /** The providers in the table of prices that may serve the tier. Groq has a tier of the same name, at the full price. */
    private static final Set<String> SELLERS = Set.of("openai", "google", "azure", "openrouter");
    /** The older models of OpenAI. Whether a newer one has the tier shows at its first call, whose refusal is free. */
    private static final Pattern LACKS_TIER = Pattern.compile("(ft:|gpt-[34]|o1|o3-mini|o3-pro).*");
    /** The older models of Gemini, whose cached tokens cost the same in both tiers. */
    private static final Pattern FULL_CACHE_PRICE = Pattern
            .compile("(.*/)?gemini-(2\\.5-|3-flash|3\\.1-pro|pro-latest).*");

    private FlexTier() {}

    /** Why that model cannot be called in the tier. It is empty if it can, or if only an answer will tell. It may block, as {@link Prices#readTable} does. */
    public static Optional<String> problem(GatewayConfig.Provider provider, String model, ModelApi api) {
        var subject = model.isEmpty() ? "the model" : model;
        var seller = Prices.seller(provider.endpoint());
        if (Prices.runsHere(provider, model)) {
            return Optional.of(subject + " runs locally, and only OpenAI and Gemini have a flex tier");
        } else if (seller.isPresent() && !SELLERS.contains(seller.get())) {
            return Optional
                    .of(subject + " is served by " + seller.get() + ", and only OpenAI and Gemini have a flex tier");
        } else if (api == ModelApi.MESSAGES) {
            return Optional.of(subject + " is called with Anthropic's Messages API, which has no flex tier");
        }
        return seller.filter(id -> id.equals("openai") && LACKS_TIER.matcher(model).matches())
                .map(_ -> "OpenAI has no flex tier for " + model);
    }

    /** The price in the tier of a model with that ordinary price. */
    public static GatewayConfig.Price price(GatewayConfig.Price full, String model) {
        var input = half(full.input());
        return new GatewayConfig.Price(input, half(full.output()),
                FULL_CACHE_PRICE.matcher(model).matches() ? full.cacheRead().min(input) : half(full.cacheRead()),
                half(full.cacheWrite()), full.currency());
    }

    private static BigDecimal half(BigDecimal price) {
        return price.divide(BigDecimal.TWO);
    }
}
