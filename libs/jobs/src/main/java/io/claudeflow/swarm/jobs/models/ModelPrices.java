package io.claudeflow.swarm.jobs.models;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.FlexTier;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about the prices of the models that a task may call, including their fallbacks.
 *
 * @param inDollars false if the swarm has prices without a currency
 * @param unpriced the names of the models whose price is not known
 * @param paid how many models have a price above zero
 */
public record ModelPrices(boolean inDollars, List<String> unpriced, int paid) {
    /** For a task whose limits do not depend on prices. */
    public static final ModelPrices NOT_ASKED = new ModelPrices(true, List.of(), 0);

    private record Called(GatewayConfig.Provider provider, String model) {}

    /**
     * Finds the prices as the swarm's gateway does. It blocks.
     *
     * @param names the task's {@code languageModels}; empty: it uses the swarm's default
     */
    public static ModelPrices of(KubeObject swarm, List<String> names) {
        var config = gateway(swarm);
        var prices = new Prices(config);
        var unpriced = new ArrayList<String>();
        var known = new ArrayList<Prices.Known>();
        var selected = names.isEmpty() ? new ModelList(swarm).defaults() : names;
        (selected.isEmpty() ? ofAgents(config) : named(config, selected)).distinct()
                .forEach(one -> prices.find(one.provider(), one.model(), 0, Instant.now())
                        .ifPresentOrElse(known::add,
                                () -> unpriced.add(one.model().isEmpty() ? "the unnamed model" : one.model())));
        return new ModelPrices(prices.inDollars(), List.copyOf(unpriced),
                (int) known.stream().filter(price -> !price.isFree()).count());
    }

    /**
     * Why a task cannot use the flex tier, as far as that is known before a call. It blocks.
     *
     * @param names the models that the task calls; empty: those of the agents, of which one with the tier is enough
     */
    public static Optional<String> flexProblem(KubeObject swarm, List<String> names) {
        var config = gateway(swarm);
        if (!names.isEmpty()) {
            return names.stream()
                    .flatMap(name -> Stream.ofNullable(config.languageModels().get(name)))
                    .map(AgentModel::choice)
                    .flatMap(
                            choice -> FlexTier
                                    .problem(Objects.requireNonNull(config.providers().get(choice.provider())),
                                            Objects.toString(choice.model(), ""), choice.api())
                                    .stream())
                    .findFirst();
        }
        var problems = ofAgents(config)
                .map(one -> FlexTier.problem(one.provider(), one.model(),
                        one.provider().models().getOrDefault(one.model(), ModelApi.CHAT)))
                .toList();
        return problems.isEmpty() || problems.contains(Optional.<String>empty())
                ? Optional.empty()
                : problems.getFirst();
    }

    private static GatewayConfig gateway(KubeObject swarm) {
        return new LanguageModels(Json.MAPPER.convertValue(swarm.json().path("spec"), SwarmClusterSpec.class))
                .gateway(new ClusterNames(swarm.namespace(), swarm.name()));
    }

    private static Stream<Called> named(GatewayConfig config, List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(config.languageModels().get(name)))
                .flatMap(model -> model.choice().withFallbacks().stream())
                .map(choice -> new Called(Objects.requireNonNull(config.providers().get(choice.provider())),
                        Objects.toString(choice.model(), "")));
    }

    private static Stream<Called> ofAgents(GatewayConfig config) {
        return config.providers()
                .values()
                .stream()
                .flatMap(provider -> (provider.local() ? Stream.of("local") : provider.models().keySet().stream())
                        .map(model -> new Called(provider, model)));
    }
}
