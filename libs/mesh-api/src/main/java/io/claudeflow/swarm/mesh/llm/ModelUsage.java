package io.claudeflow.swarm.mesh.llm;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the calls of one model have used.
 *
 * @param cost in the currency of its basis; null: one of the calls had no price
 */
public record ModelUsage(String model, TokenUsage usage, @Nullable BigDecimal cost, CostBasis basis) {
    /** Follows the name of a model for its calls in the flex tier. Ledgers store it, so never change it. */
    public static final String FLEX = " (flex)";
    /** The same for the calls that have asked for that tier, and were served at the full price. */
    public static final String FULL_PRICE = " (full price)";
    /** Scripts may choose any name, so a list keeps this many, and adds up the rest under {@link #OTHERS}. */
    private static final int MAX_MODELS = 16;
    private static final String OTHERS = "(others)";

    /** A copy of the list with this usage added to that of its model. */
    public List<ModelUsage> addedTo(List<ModelUsage> models) {
        var byName = new LinkedHashMap<List<?>, ModelUsage>();
        models.forEach(known -> byName.put(known.key(), known));
        var added = byName.size() < MAX_MODELS || byName.containsKey(key())
                ? this
                : new ModelUsage(OTHERS, usage, cost, basis);
        byName.merge(added.key(), added, ModelUsage::plus);
        return List.copyOf(byName.values());
    }

    /** The calls from before a model had a price in this currency stay apart, so that the later ones have a cost. */
    private List<?> key() {
        return List.of(model, cost == null, String.valueOf(basis.currency()));
    }

    private ModelUsage plus(ModelUsage other) {
        return new ModelUsage(model, usage.plus(other.usage),
                cost == null || other.cost == null || !Objects.equals(basis.currency(), other.basis.currency())
                        ? null
                        : cost.add(other.cost),
                basis.plus(other.basis));
    }

    /** The cost of all these calls; null if one of them had no price or another currency, or was counted by a release without models. */
    public static @Nullable BigDecimal cost(TokenUsage all, List<ModelUsage> models) {
        return models.stream()
                .reduce(ModelUsage::plus)
                .filter(sum -> sum.usage.calls() == all.calls())
                .map(ModelUsage::cost)
                .orElse(null);
    }

    /** The basis of those of these calls that have a cost. */
    public static CostBasis basis(List<ModelUsage> models) {
        return models.stream()
                .filter(model -> model.cost != null)
                .map(ModelUsage::basis)
                .reduce(CostBasis::plus)
                .orElse(CostBasis.NONE);
    }
}
