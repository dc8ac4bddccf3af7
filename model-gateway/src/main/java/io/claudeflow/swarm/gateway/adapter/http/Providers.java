package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The providers of a swarm: which of them a call tries, and whether they can be used. */
final class Providers {
    private final Map<String, Provider> byId = new TreeMap<>();
    private final List<ProviderCheck> checks;
    private final Keys keys;
    private final Map<String, AgentModel> named;
    /** The providers that decide whether the swarm is ready. One that only tasks select concerns only those tasks. */
    private final List<Provider> needed;
    private final List<GatewayConfig.Key> neededKeys;

    /** @param fallback whether it is one of {@code llm.fallbacks} */
    record Target(Provider provider, AgentModel.Choice choice, boolean fallback) {
        boolean mayHaveFlexTier() {
            return provider.flexProblem(Objects.toString(choice.model(), ""), choice.api()).isEmpty();
        }
    }

    Providers(Vertx vertx, GatewayConfig config, Keys keys, Outbound outbound) {
        this.keys = keys;
        config.providers().forEach((id, provider) -> byId.put(id, new Provider(vertx, id, provider, keys, outbound)));
        named = config.languageModels();
        needed = byId.values()
                .stream()
                .filter(provider -> named.isEmpty() || provider.config().local()
                        || !provider.config().models().isEmpty())
                .toList();
        neededKeys = Stream.concat(needed.stream().flatMap(provider -> Stream.ofNullable(provider.config().key())),
                config.tools().stream().flatMap(server -> Stream.ofNullable(server.key()))).toList();
        checks = needed.stream().map(provider -> new ProviderCheck(provider, keys)).toList();
    }

    /** One of the SwarmCluster's {@code languageModels}. Throws NotFound. */
    AgentModel named(String name) {
        var model = named.get(name);
        if (model == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    String.valueOf(new SwarmModels(List.copyOf(named.keySet()), List.of()).problem(List.of(name))));
        }
        return model;
    }

    /** What is wrong with that named model; empty: nothing was found. Throws NotFound. */
    Future<String> check(String name) {
        var choice = named(name).choice();
        var provider = Objects.requireNonNull(byId.get(choice.provider()));
        if (provider.config().local()) {
            // It may still be loading, which LlmReady reports.
            return Future.succeededFuture("");
        }
        return keys.problem(Optional.ofNullable(provider.config().key()).stream().toList())
                .or(provider::problem)
                .map(Future::succeededFuture)
                .orElseGet(() -> new ProviderCheck(provider, keys)
                        .problem(Objects.toString(choice.model(), ""), choice.api())
                        .otherwise(provider::unreachable));
    }

    /** In the order in which they are tried. A conversation stays with its first provider as long as the swarm has it. */
    List<Target> targets(GatewayProtocol.Run run, boolean withFallbacks, Instant now) {
        var began = run.began();
        var first = began != null && byId.containsKey(began.provider()) ? began : run.choice();
        if (began != null && began.api() != first.api()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the conversation began with a provider that the swarm no longer has, and this agent's has another API;"
                            + " begin again with: swarm task retry --all");
        }
        if (!byId.containsKey(first.provider())) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the gateway does not know this agent's endpoint and Secret; either they have just"
                            + " changed, or its SwarmCluster does not name them in spec.agentTemplate");
        }
        return (withFallbacks ? first.withFallbacks() : List.of(first)).stream()
                .flatMap(choice -> Stream.ofNullable(byId.get(choice.provider()))
                        .map(provider -> new Target(provider, choice, !choice.equals(first))))
                .filter(target -> !run.flex() || !target.fallback() || target.mayHaveFlexTier())
                .sorted(Comparator.comparing(target -> target.provider().isDown(now)))
                .toList();
    }

    /** Empty if all that are needed are ready. */
    Optional<NeuralReply.ModelStatus> trouble(Instant now) {
        return keys.problem(neededKeys)
                .or(() -> needed.stream().map(Provider::problem).flatMap(Optional::stream).findFirst())
                .map(problem -> new NeuralReply.ModelStatus(NeuralReply.ModelState.FAILED, problem))
                .or(() -> checks.stream()
                        .map(check -> check.status(now))
                        .filter(status -> status.state() != NeuralReply.ModelState.READY)
                        .max(Comparator.comparing(status -> status.state() == NeuralReply.ModelState.FAILED)));
    }
}
