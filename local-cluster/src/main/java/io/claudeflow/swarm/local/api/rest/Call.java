package io.claudeflow.swarm.local.api.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.local.api.auth.User;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.json.Meta;
import io.claudeflow.swarm.local.api.resource.ResourceType;
import io.claudeflow.swarm.local.api.store.ObjectKey;
import java.util.List;
import java.util.Map;

/**
 * A request for a resource, without its body.
 *
 * @param namespace   empty for cluster-scoped resources and for lists over all namespaces
 * @param name        empty for collections
 * @param subresource empty for the object itself
 * @param query       the first value of each query parameter
 * @param userAgent   the header, possibly empty
 * @param warnings    warnings for the client; added while the request is handled
 */
public record Call(ResourceType type, String namespace, String name, String subresource, Map<String, String> query,
        User user, String userAgent, List<String> warnings) {
    private static final int MAX_MANAGER = 128;

    public String parameter(String name) {
        return query.getOrDefault(name, "");
    }

    public boolean flag(String name) {
        var value = query.get(name);
        return value != null && (value.equals("true") || value.equals("1"));
    }

    /** Whether the request must not store anything. */
    public boolean dryRun() {
        var value = parameter("dryRun");
        if (!value.isEmpty() && !value.equals("All")) {
            throw ApiException.unprocessable("dryRun: Unsupported value: \"" + value + "\": supported values: \"All\"");
        }
        return !value.isEmpty();
    }

    /** The field manager: as given by the client, else the program's name from the user agent. */
    public String manager() {
        var given = parameter("fieldManager");
        if (!given.isEmpty()) {
            return given;
        }
        var agent = userAgent.isEmpty() ? "unknown" : userAgent.split("[/ ]", 2)[0];
        return agent.substring(0, Math.min(agent.length(), MAX_MANAGER));
    }

    /** Refuses an object that has another name than the URL. It may have none. */
    void checkName(ObjectNode object) {
        var given = Meta.name(object);
        if (!given.isEmpty() && !given.equals(name)) {
            throw ApiException.badRequest(
                    "the name of the object (" + given + ") does not match the name on the URL (" + name + ")");
        }
    }

    /** Refuses an object that has another namespace than the URL. It may have none. */
    void checkNamespace(ObjectNode object) {
        var given = Meta.namespace(object);
        if (!given.isEmpty() && !given.equals(namespace)) {
            throw ApiException.badRequest(
                    "the namespace of the provided object does not match the namespace sent on the request");
        }
    }

    public ObjectKey key() {
        return new ObjectKey(type.stored(), namespace, name);
    }

    public Call named(String other) {
        return new Call(type, namespace, other, subresource, query, user, userAgent, warnings);
    }

    /** The same call for the object itself instead of the subresource. */
    public Call main() {
        return new Call(type, namespace, name, "", query, user, userAgent, warnings);
    }
}
