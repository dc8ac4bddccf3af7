package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies manifests by server-side apply, and reports refused fields with their file and line. Idempotent. Any thread. */
public final class Applier {
    /** Field manager of all objects that the command line applies. */
    public static final String FIELD_MANAGER = "swarm";

    private static final String APPLY = "application/apply-patch+yaml";
    private static final Map<String, String> QUERY = Map.of("fieldManager", FIELD_MANAGER, "force", "true",
            "fieldValidation", "Strict");

    private final KubeApi api;
    private volatile @Nullable Discovery discovery;

    public Applier(KubeApi api) {
        this.api = api;
    }

    /**
     * Applies one object, to its own namespace if it has one, else to {@code namespace}.
     *
     * @param dryRun does not change anything
     */
    public Applied apply(Manifest manifest, String namespace, boolean dryRun) {
        var type = type(manifest);
        var target = manifest.namespace().isEmpty() ? namespace : manifest.namespace();
        var path = type.path(target, manifest.name());
        try {
            var before = api.find(path).map(KubeObject::json);
            if (manifest.kind().equals("SwarmTask")) {
                addPerson(manifest.json(), before);
            }
            var query = new LinkedHashMap<>(QUERY);
            if (dryRun) {
                query.put("dryRun", "All");
            }
            var after = api.send("PATCH", path + KubeApi.query(query), APPLY, manifest.json());
            return new Applied(type, new KubeObject(after), verb(before, after));
        } catch (SwarmException e) {
            throw placed(type, manifest, e);
        }
    }

    /** A task that is applied again keeps the name of the person who has created it. */
    private void addPerson(ObjectNode task, Optional<JsonNode> before) {
        var name = before.map(known -> known.at("/metadata/annotations").path(PersonName.ANNOTATION).asText())
                .orElseGet(api::person);
        var given = task.at("/metadata/annotations");
        if (!name.isEmpty() && !given.has(PersonName.ANNOTATION)
                && (given.isObject() || given.isMissingNode() || given.isNull())) {
            task.withObject("/metadata/annotations").put(PersonName.ANNOTATION, name);
        }
    }

    private static Verb verb(Optional<JsonNode> before, JsonNode after) {
        if (before.isEmpty()) {
            return Verb.CREATED;
        }
        var version = "/metadata/resourceVersion";
        return before.get().at(version).equals(after.at(version)) ? Verb.UNCHANGED : Verb.CONFIGURED;
    }

    /** Resource type of a manifest. Reads discovery again if the type is unknown, because its definition may be new. */
    ResourceType type(Manifest manifest) {
        var known = discovery;
        var type = known == null
                ? Optional.<ResourceType>empty()
                : known.byKind(manifest.apiVersion(), manifest.kind());
        if (type.isEmpty()) {
            discovery = Discovery.of(api);
            type = java.util.Objects.requireNonNull(discovery).byKind(manifest.apiVersion(), manifest.kind());
        }
        return type.orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                manifest.place("kind") + ": the API server does not know " + manifest.apiVersion() + " "
                        + manifest.kind() + "; check both, or apply its definition first"));
    }

    private SwarmException placed(ResourceType type, Manifest manifest, SwarmException failure) {
        var refusal = KubeRefusal.behind(failure);
        if (refusal.isEmpty()) {
            return failure;
        }
        List<KubeRefusal.FieldCause> causes = refusal.get().causes();
        var what = manifest.kind() + " " + manifest.name();
        var text = causes.isEmpty()
                ? manifest.place() + ": " + what + ": " + refusal.get().message()
                : causes.stream()
                        .map(cause -> manifest.place(cause.field()) + ": " + what + ": " + cause.field() + ": "
                                + sentence(type, cause))
                        .distinct()
                        .collect(Collectors.joining("\n"));
        return new SwarmException(failure.code(), text + manifest.hint(), failure.getCause());
    }

    private String sentence(ResourceType type, KubeRefusal.FieldCause cause) {
        return cause.message().equals(KubeRefusal.FieldCause.UNKNOWN)
                ? FieldHint.of(api, type, cause.field())
                : cause.message();
    }

    /** Result of an apply. */
    public enum Verb {
        CREATED,
        CONFIGURED,
        UNCHANGED
    }

    /** The object after an apply. */
    public record Applied(ResourceType type, KubeObject object, Verb verb) {
        /** The line that kubectl prints: {@code swarmcluster.swarm.claudeflow.io/x created}. */
        public String sentence() {
            return type.qualifiedSingular() + "/" + object.name() + " " + verb.name().toLowerCase(Locale.ROOT);
        }
    }
}
