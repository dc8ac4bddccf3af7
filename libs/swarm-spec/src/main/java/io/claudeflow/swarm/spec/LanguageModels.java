package io.claudeflow.swarm.spec;

import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AgentTypeSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretRef;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The language models that a SwarmCluster names, and which of them an agent uses. */
public final class LanguageModels {
    /** Where the model gateway finds the Secrets with the keys, each in a folder of its name. */
    public static final String SECRETS = "/etc/swarm/keys/";
    private static final String LOCAL_MODEL = "hf://Qwen/Qwen3-1.7B-GGUF/Qwen3-1.7B-Q8_0.gguf";
    private static final int LOCAL_CONTEXT = 8_192;
    /** The contexts of the local model's slots together, unless one is larger. Its memory grows with them. */
    private static final int LOCAL_CONTEXTS = 16_384;
    private static final int MAX_LOCAL_SLOTS = 4;
    /** The most conversations of one agent. The hive-mind assigns only as many as the provider keeps up with. */
    private static final int CONVERSATIONS = 512;
    private static final int ID_DIGITS = 12;
    private static final String BOUND_SECRET = "-key-for-";
    /** The options are part of a request's headers. */
    private static final int MAX_OPTIONS_LENGTH = 2_048;

    private final SwarmClusterSpec cluster;
    /** The template's model, then the models of the agent types in the order of their names, each with what it inherits. */
    private final List<LlmSpec> named = new ArrayList<>();
    /** The models that tasks may select, by their names. */
    private final SequencedMap<String, LlmSpec> listed = new LinkedHashMap<>();

    public LanguageModels(SwarmClusterSpec cluster) {
        this.cluster = cluster;
        var template = cluster.agentTemplate();
        if (template != null) {
            Optional.ofNullable(template.llm()).ifPresent(named::add);
            new TreeMap<>(template.types()).values()
                    .stream()
                    .flatMap(type -> Stream.ofNullable(type.llm()))
                    .forEach(own -> named.add(template.llm() == null ? own : over(own, template.llm())));
        }
        cluster.languageModels().forEach(model -> listed.put(model.name(), model.toLlm()));
        if (named.isEmpty() && !listed.isEmpty()) {
            // The first entry stays the same when a model is added, so that no agent is replaced.
            named.add(defaults().reduce((_, last) -> last).orElse(listed.firstEntry().getValue()));
        }
    }

    /** The names that tasks may select. */
    public SwarmModels names() {
        return new SwarmModels(List.copyOf(listed.keySet()), cluster.defaultLanguageModels());
    }

    private Stream<LlmSpec> defaults() {
        return cluster.defaultLanguageModels().stream().flatMap(name -> Stream.ofNullable(listed.get(name)));
    }

    private Stream<LlmSpec> all() {
        return Stream.concat(named.stream(), listed.values().stream());
    }

    /** A setting with another endpoint inherits only the instructions, so that no key goes to the wrong provider. */
    private static LlmSpec over(LlmSpec own, LlmSpec base) {
        var from = own.endpoint() == null || own.endpoint().equals(base.endpoint()) ? base : own;
        return new LlmSpec(from.endpoint(), or(own.model(), from.model()), or(own.secretRef(), from.secretRef()),
                or(own.api(), from.api()),
                or(own.instructions(), base.instructions()), or(own.options(), from.options()),
                own.headers().isEmpty() ? from.headers() : own.headers(), or(own.ca(), from.ca()),
                or(own.context(), from.context()), own.fallbacks().isEmpty() ? from.fallbacks() : own.fallbacks(),
                merged(from.prices(), own.prices()), or(own.takesPdf(), from.takesPdf()));
    }

    private static <T> Map<String, T> merged(Map<String, T> base, Map<String, T> own) {
        var all = new HashMap<>(base);
        all.putAll(own);
        return all;
    }

    private static Stream<LlmSpec> fallbacks(LlmSpec llm) {
        return llm.fallbacks()
                .stream()
                .map(other -> new LlmSpec(other.endpoint(), or(other.model(), llm.model()), other.secretRef(),
                        llm.api(), null, null, other.headers(), other.ca(), null, List.of(), llm.prices(), null));
    }

    /** All settings and their fallbacks. */
    private Stream<LlmSpec> providers() {
        return Stream.concat(all(), all().flatMap(LanguageModels::fallbacks));
    }

    /** Only a model that is used by default decides about LlmReady, so that one user's wrong model does not concern the others. */
    private boolean isUsedByDefault(LlmSpec llm) {
        return Stream.concat(named.stream(), defaults())
                .anyMatch(used -> used.equals(llm) || fallbacks(used).anyMatch(llm::equals));
    }

    private static <T> @Nullable T or(@Nullable T own, @Nullable T other) {
        return own == null ? other : own;
    }

    /** The swarm's own model: its GGUF file, and the size of its context. */
    public record Local(String source, int context) {
        /** How many calls it serves at once, each with the whole context. */
        public int slots() {
            return Math.clamp(LOCAL_CONTEXTS / Math.max(1, context), 1, MAX_LOCAL_SLOTS);
        }
    }

    public Optional<Local> local() {
        return all().filter(llm -> llm.endpoint() == null)
                .findFirst()
                .map(llm -> new Local(source(llm), Objects.requireNonNullElse(llm.context(), LOCAL_CONTEXT)));
    }

    /** The name of a Secret whose key is sent only to that endpoint, even if a manifest that is applied later replaces the endpoint alone. */
    public static String boundSecret(String cluster, String endpoint) {
        return cluster + BOUND_SECRET + Sha256.hex(endpoint).substring(0, ID_DIGITS);
    }

    private static boolean hasForeignKey(LlmSpec llm) {
        return llm.endpoint() != null && llm.secretRef() != null
                && llm.secretRef().name().matches(".*" + BOUND_SECRET + "[0-9a-f]{" + ID_DIGITS + "}")
                && !llm.secretRef().name().endsWith(boundSecret("", llm.endpoint()));
    }

    private static String source(LlmSpec llm) {
        return Objects.requireNonNullElse(llm.model(), LOCAL_MODEL);
    }

    private static String id(LlmSpec llm) {
        return Sha256.hex(Json.write(llm.endpoint() == null
                ? source(llm)
                : Arrays.asList(llm.endpoint(), key(llm.secretRef(), "apiKey"), new TreeMap<>(llm.headers()),
                        llm.ca())))
                .substring(0, ID_DIGITS);
    }

    private static GatewayConfig.@Nullable Key key(@Nullable SecretRef secret, String usual) {
        if (secret == null) {
            return null;
        }
        var name = Objects.requireNonNullElse(secret.key(), usual);
        return new GatewayConfig.Key(secret.name(), name, SECRETS + secret.name() + "/" + name);
    }

    /** @param users the settings with this provider */
    private GatewayConfig.Provider provider(List<LlmSpec> users, ClusterNames names) {
        var models = new HashMap<String, ModelApi>();
        var prices = new HashMap<String, GatewayConfig.Price>();
        for (var user : users) {
            if (isUsedByDefault(user)) {
                models.putIfAbsent(Objects.toString(user.model(), ""), api(user));
            }
            user.prices()
                    .forEach((model, price) -> prices.putIfAbsent(model,
                            new GatewayConfig.Price(price.input(), price.output(),
                                    Objects.requireNonNullElse(price.cacheRead(), price.input()),
                                    Objects.requireNonNullElse(price.cacheWrite(), price.input()),
                                    Objects.toString(price.currency(), null))));
        }
        var llm = users.getFirst();
        return llm.endpoint() == null
                ? new GatewayConfig.Provider("http://" + names.host(names.llm()) + ":" + MeshPorts.LLM + "/v1", null,
                        Map.of(), null, true, Map.of(), prices, local().orElseThrow().slots())
                : new GatewayConfig.Provider(llm.endpoint(), hasForeignKey(llm) ? null : key(llm.secretRef(), "apiKey"),
                        llm.headers(), llm.ca(),
                        false, models, prices, 0);
    }

    private static ModelApi api(LlmSpec llm) {
        return llm.api() == null ? ModelApi.CHAT : ModelApi.valueOf(llm.api().name());
    }

    public GatewayConfig gateway(ClusterNames names) {
        var providers = providers().collect(Collectors.groupingBy(LanguageModels::id,
                Collectors.collectingAndThen(Collectors.toList(), users -> provider(users, names))));
        var tools = cluster.tools()
                .stream()
                .map(server -> new GatewayConfig.ToolServer(server.name(), server.url(),
                        key(server.secretRef(), "token"), server.allow(),
                        server.repeatable(), server.approve()))
                .toList();
        var budget = cluster.budget();
        var selectable = new HashMap<String, AgentModel>();
        listed.forEach((name, llm) -> {
            if (problemOf(llm).isEmpty()) {
                selectable.put(name, model(llm, List.of(), null));
            }
        });
        return new GatewayConfig(providers, tools, budget == null
                ? SwarmBudget.NONE
                : new SwarmBudget(budget.tokens(), budget.every() == null ? null : Durations.parse(budget.every()),
                        budget.requestsPerMinute()),
                selectable);
    }

    /** Empty if the swarm has no language model. */
    private Optional<LlmSpec> resolved(@Nullable LlmSpec own) {
        if (own == null || named.isEmpty()) {
            return named.stream().findFirst();
        }
        var template = cluster.agentTemplate();
        var inherited = template == null || template.llm() == null ? own : over(own, template.llm());
        if (named.contains(inherited)) {
            return Optional.of(inherited);
        }
        // A SwarmAgent that a user has created builds on the first setting with its endpoint.
        return Optional.of(named.stream()
                .filter(llm -> own.endpoint() == null || own.endpoint().equals(llm.endpoint()))
                .map(llm -> over(own, llm))
                .filter(this::isNamed)
                .findFirst()
                .orElse(inherited));
    }

    /** An agent's own setting over that of its type. */
    private Optional<LlmSpec> resolved(SwarmAgentSpec agent) {
        var own = agent.llm();
        var ofType = Optional.ofNullable(cluster.agentTemplate())
                .map(template -> template.types().get(agent.type()))
                .map(AgentTypeSpec::llm)
                .flatMap(this::resolved);
        return ofType.filter(base -> own == null || own.endpoint() == null || own.endpoint().equals(base.endpoint()))
                .map(base -> own == null ? base : over(own, base))
                .filter(this::isNamed)
                .or(() -> resolved(own));
    }

    /** How many conversations without a shell an agent from the template runs beside its one other step; 0: it has a limit of its own. */
    public int conversations(SwarmAgentSpec agent) {
        return resolved(agent).filter(_ -> agent.maxConcurrentTasks() == null)
                .map(llm -> llm.endpoint() == null ? local().map(Local::slots).orElse(0) : (Integer) CONVERSATIONS)
                .orElse(0);
    }

    private boolean isNamed(LlmSpec llm) {
        return providers().anyMatch(other -> id(other).equals(id(llm)));
    }

    /** Why that agent cannot use the model that it asks for. */
    public Optional<String> problem(SwarmAgentSpec agent) {
        return agent.llm() == null ? Optional.empty() : problemOf(resolved(agent).orElse(null));
    }

    private Optional<String> problemOf(@Nullable LlmSpec llm) {
        if (llm == null) {
            return Optional.of("its SwarmCluster has no language model; give it spec.agentTemplate.llm");
        }
        if (llm.endpoint() == null && !local().map(Local::source).equals(Optional.of(source(llm)))) {
            return Optional.of(
                    "a swarm runs one local model, the first that its SwarmCluster names; use that one, or set an endpoint");
        }
        if (hasForeignKey(llm)) {
            return Optional
                    .of("secretRef: that Secret has the key of another endpoint; remove it, or run: swarm llm use");
        }
        if (!isNamed(llm) || !fallbacks(llm).allMatch(this::isNamed)) {
            return Optional.of(
                    "its endpoint, secretRef, headers, ca and fallbacks have to be those of an llm in the SwarmCluster's spec.agentTemplate");
        }
        if (!llm.prices().isEmpty() && all().noneMatch(other -> other.prices().equals(llm.prices()))) {
            return Optional.of("prices: belong into the SwarmCluster's spec.agentTemplate");
        }
        return llm.options() != null && Json.write(llm.options()).length() > MAX_OPTIONS_LENGTH
                ? Optional.of("options: may have at most " + MAX_OPTIONS_LENGTH + " characters as JSON")
                : Optional.empty();
    }

    /** The first problem of the SwarmCluster's own settings. */
    public Optional<String> problem() {
        return named.stream().map(this::problemOf).flatMap(Optional::stream).findFirst();
    }

    /** The first problem of {@code languageModels} and {@code defaultLanguageModels}, after the name of its field. */
    public Optional<String> problemOfList() {
        return listed.entrySet()
                .stream()
                .flatMap(model -> problemOf(model.getValue())
                        .map(problem -> "spec.languageModels, " + model.getKey() + ": " + problem)
                        .stream())
                .findFirst()
                .or(() -> Optional.ofNullable(names().problem(cluster.defaultLanguageModels()))
                        .map(problem -> "spec.defaultLanguageModels: " + problem));
    }

    /** The model that an agent gets; empty if the agent has no usable model. */
    public Optional<AgentModel> modelOf(SwarmAgentSpec agent) {
        var pattern = agent.cognitivePattern();
        return resolved(agent).filter(llm -> problemOf(llm).isEmpty())
                .map(llm -> model(llm, agent.specialization(), pattern == null ? null : pattern.word()));
    }

    /** The variable that gives an agent its model; none if the agent has no usable model. */
    public List<EnvVar> environment(SwarmAgentSpec agent) {
        return modelOf(agent).map(model -> variable(LlmVariables.AGENT, model)).stream().toList();
    }

    private AgentModel model(LlmSpec llm, List<String> specialization, @Nullable String pattern) {
        boolean local = llm.endpoint() == null;
        var choice = new AgentModel.Choice(id(llm), local ? "local" : llm.model(),
                api(llm), llm.options() == null ? null : Json.write(llm.options()),
                fallbacks(llm).map(other -> new AgentModel.Fallback(id(other), other.model())).toList());
        return new AgentModel(choice, local ? (Integer) local().orElseThrow().context() : llm.context(),
                llm.instructions(), specialization, pattern, takesPdf(llm) ? Boolean.TRUE : null);
    }

    /** A call may go to any of the fallbacks. */
    private static boolean takesPdf(LlmSpec llm) {
        return Objects.requireNonNullElseGet(llm.takesPdf(), () -> Stream.concat(Stream.of(llm), fallbacks(llm))
                .allMatch(one -> one.endpoint() != null
                        && ProviderQuirks.takesPdf(String.valueOf(URI.create(one.endpoint()).getHost()), api(llm))));
    }

    /** A variable with JSON. Kubernetes would expand {@code $(NAME)} in it. */
    public static EnvVar variable(String name, Object value) {
        return new EnvVar(name, Json.write(value).replace("$", "\\u0024"), null);
    }
}
