package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.Costs;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cost in the usage of a task or a swarm.
 *
 * @param model empty for the sum of all models
 * @param amount null: a call had no price
 */
public record UsageCost(String model, @Nullable BigDecimal amount, CostBasis basis, List<UsageCost> models) {
    public static UsageCost of(JsonNode usage) {
        var basis = usage.path("costBasis");
        return new UsageCost(usage.path("model").asText(),
                usage.path("cost").isNumber() ? usage.path("cost").decimalValue() : null,
                new CostBasis(basis.path("currency").textValue(), basis.path("pricesOf").textValue(),
                        basis.path("estimatedTokens").asBoolean()),
                usage.path("models").valueStream().map(UsageCost::of).toList());
    }

    /** Such as "about $0.25", or "at least $0.25" if some calls had no price, for a cell of a table. */
    public Optional<String> brief() {
        return Optional.ofNullable(amount)
                .map(known -> Costs.approximate(known, basis))
                .or(() -> pricedPart().map(UsageCost::atLeast));
    }

    /** Such as "about $0.25, estimated from the prices of 2026-08-21". It is empty if no call had a price. */
    public Optional<String> sum() {
        return describe("");
    }

    /** The same, with the cost of each model if there are several. */
    public Optional<String> byModel() {
        return describe(models.stream().map(UsageCost::model).distinct().count() < 2
                ? ""
                : models.stream()
                        .map(one -> one.model.replaceAll("\\p{Cc}", " ") + ": "
                                + (one.amount == null ? "no price" : Costs.amount(one.amount, one.basis.currency())))
                        .collect(Collectors.joining(", ", " (", ")")));
    }

    private Optional<String> describe(String details) {
        if (amount != null) {
            return Optional.of(Costs.approximate(amount, basis) + details + Costs.estimateClause(basis));
        }
        return pricedPart().map(part -> part.atLeast() + details + Costs.estimateClause(part.basis));
    }

    /** Costs in different currencies cannot be added, so only those in the latest one count. */
    private Optional<UsageCost> pricedPart() {
        var priced = models.stream().filter(one -> one.amount != null).toList();
        return priced.stream()
                .filter(one -> Objects.equals(one.basis.currency(), priced.getLast().basis.currency()))
                .reduce(UsageCost::plus);
    }

    private String atLeast() {
        return "at least " + Costs.amount(Objects.requireNonNull(amount), basis.currency());
    }

    /** Both need an amount, in the same currency. */
    public UsageCost plus(UsageCost other) {
        return new UsageCost("", Objects.requireNonNull(amount).add(other.amount), basis.plus(other.basis), List.of());
    }
}
