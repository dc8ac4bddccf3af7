package io.claudeflow.swarm.client.kube;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the objects of a swarm's kinds as {@linkplain PagedList#outline outlines}. A namespace of null stands for all namespaces. */
public final class SwarmObjects {
    private static final String ROOT = "apis/swarm.claudeflow.io/v1alpha1/";

    private SwarmObjects() {}

    /** @param plural the name of the kind, such as {@code swarmtasks} */
    public static List<KubeObject> list(KubeApi api, @Nullable String namespace, String plural) {
        return list(api, namespace, plural, Map.of());
    }

    /** @param query parameters of the request, such as a selector */
    public static List<KubeObject> list(KubeApi api, @Nullable String namespace, String plural,
            Map<String, String> query) {
        var path = ROOT + (namespace == null ? "" : "namespaces/" + namespace + "/") + plural;
        return KubeObject.itemsOf(new PagedList(api, path, query).outlines());
    }
}
