package io.claudeflow.swarm.client.resource;

import io.claudeflow.swarm.client.kube.Discovery;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.ResourceType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types or objects to read, and their namespace.
 *
 * @param namespace null: all namespaces
 * @param selector labels; null: any
 */
public record Selection(List<Target> targets, @Nullable String namespace, @Nullable String selector) {
    public Selection {
        targets = List.copyOf(targets);
    }

    /** A type, or one object of it. */
    public record Target(ResourceType type, @Nullable String name) {}

    /** Resolves the words to resource types of that server. */
    public static Selection of(KubeApi api, List<String> words, @Nullable String namespace, @Nullable String selector) {
        var named = ResourceWords.parse(words);
        var discovery = Discovery.of(api);
        var targets = new ArrayList<Target>();
        for (var one : named) {
            discovery.find(one.type()).forEach(type -> targets.add(new Target(type, one.name())));
        }
        return new Selection(targets, namespace, selector);
    }

    /** Whether there are several kinds, so that names are printed with their kind. */
    public boolean severalKinds() {
        return targets.stream().map(Target::type).distinct().count() > 1;
    }

    /** Path of the target's collection, in this selection's namespace. */
    public String path(Target target) {
        return target.type().path(namespace);
    }

    /** Query parameters that limit the collection to the target's name and the labels. */
    public Map<String, String> query(Target target) {
        var query = new LinkedHashMap<String, String>();
        if (target.name() != null) {
            query.put("fieldSelector", "metadata.name=" + target.name());
        }
        if (selector != null) {
            query.put("labelSelector", selector);
        }
        return query;
    }
}
