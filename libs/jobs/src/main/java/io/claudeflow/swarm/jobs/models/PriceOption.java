package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/** Writes the option {@code --price} into the settings of a model. A price in dollars belongs to one model at one endpoint. Pure. */
final class PriceOption {
    private static final List<String> FIELDS = List.of("input", "output", "cacheRead", "cacheWrite");
    private static final String NUMBER = "(\\d{1,6}(\\.\\d{1,9})?|\\.\\d{1,9})";

    private PriceOption() {}

    /** Throws Invalid for a wrong value, and for a swarm whose other prices would make the gateway ignore it. */
    static void check(String value, KubeObject cluster) {
        Usage.require(value.matches(NUMBER + "(, ?" + NUMBER + "){1,3}"), "--price: '" + value
                + "' is not INPUT,OUTPUT[,CACHE_READ[,CACHE_WRITE]]; give the dollars for a million tokens without a sign, as in 3,15,0.3");
        Usage.require(
                cluster.json()
                        .path("spec")
                        .findValues("prices")
                        .stream()
                        .flatMap(JsonNode::valueStream)
                        .noneMatch(price -> price.has("input") && !price.has("currency")),
                "--price is in dollars, and the SwarmCluster " + cluster.name()
                        + " has prices without a currency; add this one to them, or give each of them currency: USD");
    }

    /** @param value a price that {@link #check} has accepted */
    static void write(String value, ObjectNode llm) {
        var price = llm.withObjectProperty("prices")
                .putObject(llm.has("endpoint") ? llm.path("model").asText() : "local");
        var numbers = value.split(",", -1);
        for (int at = 0; at < numbers.length; at++) {
            price.put(FIELDS.get(at), new BigDecimal(numbers[at].strip()));
        }
        price.put("currency", CostBasis.DOLLARS);
    }

    /** Removes the prices in dollars that the choice would inherit from the default model, although they are not for it. */
    static void dropForeign(ObjectNode inherited, JsonNode defaultModel, ModelChoice choice) {
        if (inherited.get("prices") instanceof ObjectNode prices) {
            boolean sameServer = Objects.equals(choice.endpoint(), defaultModel.path("endpoint").textValue());
            prices.properties()
                    .removeIf(price -> price.getValue().has("currency")
                            && (!sameServer || price.getKey().equals(defaultModel.path("model").asText())
                                    && !price.getKey().equals(choice.model())));
            if (prices.isEmpty()) {
                inherited.remove("prices");
            }
        }
    }
}
