package io.claudeflow.swarm.local.api.resource;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.schema.Schema;
import io.claudeflow.swarm.local.api.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The built-in kinds of {@link Surface} as entries of the catalog. */
public final class BuiltInKinds {
    public static final GroupResource PODS = new GroupResource("", "pods");
    public static final GroupResource NAMESPACES = new GroupResource("", "namespaces");
    public static final GroupResource SERVICES = new GroupResource("", "services");
    public static final GroupResource SECRETS = new GroupResource("", "secrets");
    public static final GroupResource NODES = new GroupResource("", "nodes");
    public static final GroupResource SERVICE_ACCOUNTS = new GroupResource("", "serviceaccounts");
    public static final GroupResource EVENTS = new GroupResource("", "events");
    public static final GroupResource JOBS = new GroupResource("batch", "jobs");
    public static final GroupResource DEFINITIONS = new GroupResource("apiextensions.k8s.io",
            "customresourcedefinitions");

    /** Built-in kinds whose metadata.generation counts changes of the spec. */
    private static final Set<String> GENERATIONS = Set.of("Pod", "Deployment", "StatefulSet", "ReplicaSet", "Job",
            "NetworkPolicy", "PodDisruptionBudget", "EndpointSlice", "CustomResourceDefinition");

    private BuiltInKinds() {}

    /** Whether objects of that type have a generation. */
    public static boolean hasGeneration(ResourceType type) {
        return type.custom() != null || GENERATIONS.contains(type.kind());
    }

    /** All built-in kinds, in the order of discovery. */
    public static List<ResourceType> types(Schemas schemas) {
        var types = new ArrayList<ResourceType>();
        Surface.kinds().forEach(row -> types.add(type(row, schemas)));
        return List.copyOf(types);
    }

    private static ResourceType type(JsonNode row, Schemas schemas) {
        var apiVersion = KubeJson.string(row, "apiVersion");
        int slash = apiVersion.indexOf('/');
        var group = slash < 0 ? "" : apiVersion.substring(0, slash);
        var version = apiVersion.substring(slash + 1);
        var kind = KubeJson.string(row, "kind");
        var definition = (group.equals(DEFINITIONS.group())
                ? "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions."
                : "io.k8s.api." + (group.isEmpty() ? "core" : group.split("\\.")[0]) + ".") + version + "." + kind;
        var verbs = KubeJson.strings(row.path("verbs"));
        // The Events of both groups are the same objects.
        var stored = kind.equals("Event") ? EVENTS : new GroupResource(group, KubeJson.string(row, "plural"));
        return new ResourceType(stored, group, version, kind,
                kind.toLowerCase(Locale.ROOT), !KubeJson.string(row, "scope").equals("Cluster"),
                KubeJson.strings(row.path("shortNames")), KubeJson.strings(row.path("categories")),
                Set.copyOf(KubeJson.strings(row.path("subresources"))),
                verbs.isEmpty() ? ResourceType.ALL_VERBS : Set.copyOf(verbs),
                Set.copyOf(KubeJson.strings(row.path("selectable"))), definition, lazily(schemas, definition), null);
    }

    private static Supplier<Schema> lazily(Schemas schemas, String definition) {
        return new Supplier<>() {
            private @Nullable Schema made;

            @Override
            public Schema get() {
                var schema = made;
                if (schema == null) {
                    schema = schemas.builtIn(definition);
                    made = schema;
                }
                return schema;
            }
        };
    }
}
