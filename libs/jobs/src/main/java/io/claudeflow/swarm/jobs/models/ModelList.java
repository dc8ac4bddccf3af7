package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The language models of a SwarmCluster, each as an entry of {@code spec.languageModels}. The model of {@code agentTemplate.llm} is among them
 * under the name that a user would type, even if the list lacks it. Pure; it returns copies.
 */
public record ModelList(KubeObject cluster) {
    private static final int HASH_DIGITS = 6;

    /** The entries of {@code spec.languageModels}. */
    List<ObjectNode> listed() {
        return cluster.json()
                .at("/spec/languageModels")
                .valueStream()
                .map(entry -> ((ObjectNode) entry).deepCopy())
                .toList();
    }

    /** The names in {@code spec.defaultLanguageModels}. */
    public List<String> defaults() {
        return cluster.texts("spec.defaultLanguageModels");
    }

    private List<ObjectNode> all() {
        return Stream.concat(listed().stream(), unlistedDefault().stream()).toList();
    }

    private JsonNode template() {
        return cluster.json().at("/spec/agentTemplate/llm");
    }

    private Optional<ObjectNode> unlistedDefault() {
        return template() instanceof ObjectNode llm && listed().stream().noneMatch(entry -> isSame(entry, llm))
                ? Optional.of(entry(llm, listed()))
                : Optional.empty();
    }

    /** Whether the entry with that name has exactly the settings of {@code agentTemplate.llm}. */
    boolean isOfAgents(String name) {
        return template() instanceof ObjectNode llm
                ? named(name).filter(entry -> entry.without("name").equals(llm.deepCopy().without("instructions")))
                        .isPresent()
                : defaults().isEmpty() && listed().stream().limit(1).anyMatch(entry -> name(entry).equals(name));
    }

    /** Returns the settings as a new entry, whose name differs from the names of these entries and of the default model. */
    ObjectNode newEntry(ObjectNode llm, List<ObjectNode> entries) {
        return entry(llm,
                Stream.concat(entries.stream(), unlistedDefault().filter(other -> !isSame(other, llm)).stream())
                        .toList());
    }

    /** Returns the settings as an entry, with a name that no other entry has. */
    private static ObjectNode entry(ObjectNode llm, List<ObjectNode> others) {
        var endpoint = llm.path("endpoint").textValue();
        var plain = ModelChoice.nameOf(endpoint, llm.path("model").textValue());
        var server = String.valueOf(endpoint).replaceFirst("^https?://([^/?]*@)?([^/?]*).*", "$2");
        var name = Stream.of(plain, plain + "@" + server)
                .filter(free -> others.stream().noneMatch(other -> name(other).equals(free)))
                .findFirst()
                .orElse(plain + "@" + server + "-" + Sha256.hex(String.valueOf(endpoint)).substring(0, HASH_DIGITS));
        return llm.deepCopy().put("name", name).remove(List.of("instructions"));
    }

    static String name(JsonNode entry) {
        return entry.path("name").asText();
    }

    /** Whether both are the same model at the same server. */
    static boolean isSame(JsonNode one, JsonNode other) {
        return one.path("endpoint").equals(other.path("endpoint")) && one.path("model").equals(other.path("model"));
    }

    Optional<ObjectNode> named(String name) {
        return all().stream().filter(entry -> name(entry).equals(name)).findFirst();
    }

    boolean isListed(String name) {
        return listed().stream().anyMatch(entry -> name(entry).equals(name));
    }

    /** The model with that name, or else the same one at the same server. Throws Invalid if it is neither here nor could be connected. */
    Optional<ObjectNode> find(WantedModel wanted, Caller caller) {
        var byName = named(wanted.name());
        if (wanted.isOnlyName() && byName.isPresent()) {
            return byName;
        }
        Usage.require(!wanted.isOnlyName() || all().isEmpty() || ModelChoice.namesProvider(wanted.name()),
                unknown(wanted.name()) + ". To connect another, write PROVIDER/MODEL, or add --endpoint URL");
        var choice = wanted.choice(caller);
        var llm = JsonNodeFactory.instance.objectNode()
                .put("endpoint", choice.endpoint())
                .put("model", choice.model())
                .removeNulls();
        return Stream.concat(byName.stream(), all().stream()).filter(entry -> isSame(entry, llm)).findFirst();
    }

    /** Returns the fields that a new model shares with a model of the swarm at exactly that endpoint. No other endpoint ever gets these fields. */
    ObjectNode connectionTo(@Nullable String endpoint) {
        return all().stream()
                .filter(entry -> endpoint != null && endpoint.equals(entry.path("endpoint").textValue()))
                .findFirst()
                .map(entry -> entry.retain("endpoint", "secretRef", "api", "headers", "ca"))
                .orElseGet(JsonNodeFactory.instance::objectNode);
    }

    /** Whether a task that names no model gets this one on every agent, so that it need not be listed. */
    boolean isImplied(List<String> names) {
        return defaults().isEmpty() && cluster.json().at("/spec/agentTemplate").findValues("llm").size() == 1
                && unlistedDefault().filter(entry -> names.equals(List.of(name(entry)))).isPresent();
    }

    /** The value of a task's {@code languageModels} for these names. Connects nothing, and throws Invalid for a name that tasks cannot select. */
    public List<String> select(List<String> names) {
        if (isImplied(names)) {
            return List.of();
        }
        for (var name : names) {
            Usage.require(isListed(name), "--model: " + (named(name).isPresent()
                    ? name + " is the default, but not in spec.languageModels"
                    : unknown(name))
                    + ". Connect it with: swarm llm use --keep-default " + Phrases.quoted(name));
        }
        return names;
    }

    String unknown(String name) {
        return "the swarm has no language model '" + name + "'" + (all().isEmpty()
                ? ""
                : "; it has " + all().stream().map(ModelList::name).collect(Collectors.joining(", ")));
    }

    /** Says which models a task with these names gets, and where they are. */
    public String describe(List<String> names) {
        return names.isEmpty()
                ? ModelSetting.describe(cluster)
                : (names.size() == 1 ? "the model " : "the models ") + names.stream()
                        .map(name -> name + named(name).map(entry -> entry.path("endpoint").textValue())
                                .map(url -> " at " + url)
                                .orElse(""))
                        .collect(Collectors.joining(", then "));
    }

    /** The name of the model that a task without models gets. Throws Invalid if there are several. */
    public String onlyDefault() {
        var names = namedDefaults();
        Usage.require(names.size() == 1,
                "--context is for one model, and the swarm has no single default; put --model NAME before it");
        return names.getFirst();
    }

    private List<String> namedDefaults() {
        return !defaults().isEmpty()
                ? defaults()
                : all().stream()
                        .filter(entry -> template().isMissingNode() || isSame(entry, template()))
                        .limit(1)
                        .map(ModelList::name)
                        .toList();
    }

    /** The names that {@link #select} accepts, beginning with those of the default models. */
    public List<String> selectable() {
        return Stream.concat(namedDefaults().stream(), all().stream().map(ModelList::name))
                .distinct()
                .filter(name -> isListed(name) || isImplied(List.of(name)))
                .toList();
    }

    /** The default models in their order, and then the others; empty if the swarm has none with a name. */
    public String summary() {
        var first = namedDefaults();
        var others = all().stream()
                .map(ModelList::name)
                .filter(name -> !first.contains(name))
                .collect(Collectors.joining(", "));
        return first.isEmpty()
                ? others
                : String.join(", then ", first) + (others.isEmpty() ? "" : " (default); " + others);
    }
}
