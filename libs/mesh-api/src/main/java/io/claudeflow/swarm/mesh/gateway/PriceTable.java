package io.claudeflow.swarm.mesh.gateway;

import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The providers' list prices in dollars, which {@code config/prices/generate.py} has written. */
record PriceTable(String date, List<Seller> providers) {
    /**
     * The source lists many models by the beginning of their names. If a further version or size follows that beginning, the name belongs to another
     * model, whose price is not known. A date, such as {@code -05-20} or {@code -2411}, is no version.
     */
    private static final String ANOTHER_MODEL = "(?<=\\d)(?<!\\d{4})\\d(?!\\d)|[-.]\\d{1,2}(?![\\da-z]|-\\d\\d(?!\\d))"
            + "|-(?:lite|mini|nano|pro|max|ultra|image|tts)(?![a-z])";

    /**
     * @param endpoint matches the beginning of the provider's URLs
     * @param resells the providers whose models it sells at their prices
     */
    record Seller(String id, String endpoint, List<String> resells, List<Model> models) {}

    /** @param rates empty: the price is not known */
    record Model(Pattern names, List<Rate> rates) {
        boolean has(String name) {
            return names.matcher(name).find()
                    && Pattern.compile("(?:" + names.pattern() + ")(?!" + ANOTHER_MODEL + ")").matcher(name).find();
        }
    }

    /** The price of all tokens of a call, from a date on, between two times of day in UTC, and above a length of the prompt. */
    record Rate(@Nullable LocalDate since, @Nullable LocalTime from, @Nullable LocalTime until, long above,
            BigDecimal input, BigDecimal output, @Nullable BigDecimal cacheRead, @Nullable BigDecimal cacheWrite) {
        boolean applies(long inputTokens, Instant at) {
            var utc = at.atOffset(ZoneOffset.UTC);
            return (since == null || !utc.toLocalDate().isBefore(since))
                    && (from == null || !utc.toLocalTime().isBefore(from))
                    && (until == null || utc.toLocalTime().isBefore(until)) && (above == 0 || inputTokens > above);
        }

        GatewayConfig.Price price() {
            return new GatewayConfig.Price(input, output, Objects.requireNonNullElse(cacheRead, input),
                    Objects.requireNonNullElse(cacheWrite, input), null);
        }
    }

    /** Blocks. */
    static PriceTable read() {
        try (var table = Objects.requireNonNull(PriceTable.class.getResourceAsStream("prices.json"))) {
            return Json.read(new String(table.readAllBytes(), StandardCharsets.UTF_8), PriceTable.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The rates of the first model that matches; empty: its price is not known. */
    List<Rate> rates(String endpoint, String model) {
        var name = model.toLowerCase(Locale.ROOT);
        // Some proxies write the date of a model without its hyphens.
        return model(endpoint, name)
                .or(() -> model(endpoint, name.replaceAll("-(20\\d\\d)(\\d\\d)(\\d\\d)(?!\\d)", "-$1-$2-$3")))
                .map(Model::rates)
                .orElse(List.of());
    }

    Optional<Seller> seller(String endpoint) {
        var url = endpoint.toLowerCase(Locale.ROOT).replaceFirst("^(https://[^/?]+):443(?=[/?]|$)", "$1");
        return providers.stream().filter(seller -> url.matches("(?:" + seller.endpoint() + ")([/?].*)?")).findFirst();
    }

    private Optional<Model> model(String endpoint, String name) {
        return seller(endpoint).stream()
                .flatMap(seller -> Stream.concat(Stream.of(seller), seller.resells().stream().flatMap(this::named)))
                .flatMap(seller -> seller.models().stream())
                .filter(listed -> listed.has(name))
                .findFirst();
    }

    private Stream<Seller> named(String id) {
        return providers.stream().filter(seller -> seller.id().equals(id));
    }
}
