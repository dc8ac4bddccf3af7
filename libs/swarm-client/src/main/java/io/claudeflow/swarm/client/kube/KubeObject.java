package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An object from the API server, read by path such as {@code status.phase}. Missing fields are empty and never cause an exception. */
public record KubeObject(JsonNode json) {
    /** The objects in a list from the API server. */
    public static List<KubeObject> itemsOf(JsonNode list) {
        return list.path("items").valueStream().map(KubeObject::new).toList();
    }

    public String name() {
        return text("metadata.name");
    }

    public String namespace() {
        return text("metadata.namespace");
    }

    /** Such as {@code default/small}. */
    public String qualifiedName() {
        return namespace() + "/" + name();
    }

    public String kind() {
        return text("kind");
    }

    public String uid() {
        return text("metadata.uid");
    }

    /** The UID under which the swarm's services know this object. It differs from {@link #uid} only for a restored SwarmTask. */
    public String ledgerUid() {
        return at("status.ledgerUid").asText(uid());
    }

    /** The value as text; empty if it is missing. */
    public String text(String path) {
        return at(path).asText("");
    }

    /** The value as text; {@code fallback} if it is missing or empty. */
    public String text(String path, String fallback) {
        var text = text(path);
        return text.isEmpty() ? fallback : text;
    }

    /** The value as a number; {@code fallback} if it is missing. */
    public int number(String path, int fallback) {
        return at(path).asInt(fallback);
    }

    /** The value as a list of texts. */
    public List<String> texts(String path) {
        return at(path).valueStream().map(JsonNode::asText).toList();
    }

    /** The value as a map of texts, sorted by key. */
    public Map<String, String> map(String path) {
        var map = new TreeMap<String, String>();
        at(path).properties().forEach(entry -> map.put(entry.getKey(), entry.getValue().asText()));
        return map;
    }

    /** The value as an instant. */
    public Optional<Instant> instant(String path) {
        try {
            return Optional.of(Instant.parse(text(path)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** The conditions in the status, in the server's order. */
    public List<Condition> conditions() {
        var conditions = new ArrayList<Condition>();
        for (var condition : at("status.conditions")) {
            conditions.add(new Condition(condition.path("type").asText(), condition.path("status").asText(),
                    condition.path("reason").asText(""), condition.path("message").asText("")));
        }
        return conditions;
    }

    public Optional<Condition> condition(String type) {
        return conditions().stream().filter(condition -> condition.type().equals(type)).findFirst();
    }

    /** Last transition time of the condition of that type. */
    public Optional<Instant> changed(String type) {
        for (var condition : at("status.conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return new KubeObject(condition).instant("lastTransitionTime");
            }
        }
        return Optional.empty();
    }

    /** Whether the condition of that type is True for the present generation of the spec. */
    public boolean holds(String type) {
        boolean current = at("status.observedGeneration").isMissingNode()
                || number("status.observedGeneration", 0) >= number("metadata.generation", 0);
        return current && condition(type).filter(condition -> condition.status().equals("True")).isPresent();
    }

    /** Why the operator refuses the present spec of a SwarmTask; empty if it does not. Such a task does not start by itself. */
    public Optional<String> refusal() {
        return condition("Accepted")
                .filter(accepted -> accepted.status().equals("False")
                        && List.of("Invalid", "NotAvailable").contains(accepted.reason())
                        && List.of("", "Pending").contains(text("status.phase"))
                        && number("status.observedGeneration", 0) >= number("metadata.generation", 0))
                .map(Condition::message);
    }

    /**
     * The element for the swarm's own container in a list of a pod, such as {@code spec.containers}. That container is named like the pod's component,
     * and a webhook may have put others before it.
     */
    public KubeObject ownContainer(String list) {
        var name = map("metadata.labels").get("component");
        return new KubeObject(at(list).valueStream()
                .filter(container -> container.path("name").asText().equals(name))
                .findFirst()
                .orElse(at(list).path(0)));
    }

    private JsonNode at(String path) {
        var node = json;
        for (var field : path.split("\\.", -1)) {
            node = node.path(field);
        }
        return node;
    }

    /** A condition in a status. */
    public record Condition(String type, String status, String reason, String message) {}
}
