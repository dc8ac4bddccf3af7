package io.claudeflow.swarm.hivemind.adapter.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.hivemind.adapter.bridge.ApiCalls.Service;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The event bus addresses that accept requests. Each maps to an endpoint of an HTTP API, as described in {@code asyncapi.yaml}. */
enum Operation {
    SUBMIT("swarm.tasks.submit", Service.HIVEMIND, "POST /v1/tasks"), //
    LIST("swarm.tasks.list", Service.HIVEMIND, "GET /v1/tasks"), //
    READ("swarm.tasks.read", Service.HIVEMIND, "GET /v1/tasks/{uid}"), //
    CHANGE("swarm.tasks.change", Service.HIVEMIND, "PATCH /v1/tasks/{uid}"), //
    CANCEL("swarm.tasks.cancel", Service.HIVEMIND, "POST /v1/tasks/{uid}/cancel"), //
    PROPOSE("swarm.decisions.propose", Service.HIVEMIND, "POST /v1/decisions"), //
    DECISION("swarm.decisions.read", Service.HIVEMIND, "GET /v1/decisions/{id}"), //
    VOTE("swarm.decisions.vote", Service.HIVEMIND, "POST /v1/decisions/{id}/ballots"), //
    MESSAGE("swarm.agents.{name}", Service.HIVEMIND, "POST /v1/agents/{name}/messages"), //
    INFER("swarm.models.infer", Service.NEURAL, "POST /v2/models/{model}/infer"), //
    FORECAST("swarm.models.forecast", Service.NEURAL, "POST /v1/forecasts"), //
    PATTERNS("swarm.models.patterns", Service.NEURAL, "POST /v1/patterns"), //
    ASSIGN("swarm.models.assign", Service.NEURAL, "POST /v1/assignments"), //
    EMBED("swarm.models.embed", Service.NEURAL, "POST /v1/embeddings");

    private static final String AGENT_ADDRESS_PREFIX = "swarm.agents.";
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    private final String address;
    private final Service service;
    private final String endpoint;

    Operation(String address, Service service, String endpoint) {
        this.address = address;
        this.service = service;
        this.endpoint = endpoint;
    }

    String address() {
        return address;
    }

    /**
     * The HTTP request for a message; null: the address takes no requests. The parameters of the path and {@code wait} are fields of the
     * message's body. The other fields are the request's body, or the query of a GET.
     */
    static ApiCalls.@Nullable Request request(String address, JsonNode body) {
        boolean toAgent = address.startsWith(AGENT_ADDRESS_PREFIX);
        var operation = toAgent
                ? MESSAGE
                : Arrays.stream(values()).filter(one -> one.address.equals(address)).findFirst().orElse(null);
        if (operation == null) {
            return null;
        }
        if (!body.isObject() && !body.isMissingNode() && !body.isNull()) {
            throw new UnreadableRequestException("body", "has to be a JSON object");
        }
        var fields = body instanceof ObjectNode given ? given : Json.MAPPER.createObjectNode();
        return operation
                .request(toAgent ? fields.put("name", address.substring(AGENT_ADDRESS_PREFIX.length())) : fields);
    }

    private ApiCalls.Request request(ObjectNode fields) {
        var parts = endpoint.split(" ", 2);
        var method = HttpMethod.valueOf(parts[0]);
        var path = PARAMETER.matcher(parts[1]).replaceAll(parameter -> removeAndEncode(fields, parameter.group(1)));
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (var name : fields.properties().stream().map(Map.Entry::getKey).toList()) {
            if (method.equals(HttpMethod.GET) || name.equals("wait")) {
                query.add(encoded(name) + "=" + removeAndEncode(fields, name));
            }
        }
        return new ApiCalls.Request(service, method, path + query,
                method.equals(HttpMethod.GET) ? "" : fields.toString());
    }

    private static String removeAndEncode(ObjectNode fields, String name) {
        var value = fields.remove(name);
        if (value == null || value.isNull() || value.asText().isEmpty()) {
            throw new UnreadableRequestException(name, "has to be a field of the body, with a text or a number");
        }
        return encoded(value.asText());
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
