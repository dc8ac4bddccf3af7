package io.claudeflow.swarm.operator.mesh.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The SwarmTask that a template creates for a time, a repository, an issue or a review. Its name follows from these, so the API server refuses a second one. */
public final class TemplateRun {
    /** The time at which a schedule has made it due. */
    public static final String DUE = "swarm.claudeflow.io/scheduled-at";

    private static final int MAX_NAME_CHARS = 63;
    private static final int HASH_DIGITS = 8;

    private final SwarmTask template;
    private final ObjectMeta metadata;
    private final ObjectNode spec;

    /** @param cluster has the template, whose {@code spec.clusterRef} may name the swarm from before a restore */
    public TemplateRun(SwarmTask template, String cluster, String name) {
        this.template = template;
        var meta = template.getMetadata();
        metadata = new ObjectMetaBuilder().withName(name)
                .withNamespace(meta.getNamespace())
                .withLabels(meta.getLabels())
                .removeFromLabels(RestoredTasks.SUSPENDED_LABEL)
                .withOwnerReferences(Owner.controlledBy(template))
                .build();
        Stream.of(PersonName.ANNOTATION, DeliveryNames.RECURRING)
                .filter(meta.getAnnotations()::containsKey)
                .forEach(key -> annotate(key, meta.getAnnotations().getOrDefault(key, "")));
        spec = KubernetesClients.JSON.convertValue(template.getSpec(), ObjectNode.class)
                .remove(List.of("schedule", "suspend", "cancel", "rerun"))
                .put("clusterRef", cluster);
        if (spec.get("pullRequest") instanceof ObjectNode pullRequest) {
            pullRequest.put("branch", Deliveries.branch(template));
        }
    }

    /** A valid name that begins with these words, and is unique for that key. */
    static String name(String words, String key) {
        var plain = words.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return (plain.substring(0, Math.min(plain.length(), MAX_NAME_CHARS - HASH_DIGITS - 1)) + "-")
                .replaceAll("-+$", "-")
                .replaceAll("^-", "") + Sha256.hex(key).substring(0, HASH_DIGITS);
    }

    /** The last part of a repository's URL. */
    static String shortName(String url) {
        return RepositoryUrl.parse(url).segments().getLast();
    }

    public TemplateRun annotate(String key, String value) {
        metadata.getAnnotations().put(key, value);
        return this;
    }

    TemplateRun label(String key, String value) {
        metadata.getLabels().put(key, value);
        return this;
    }

    /** Makes that repository its input. */
    TemplateRun on(String url) {
        var secret = spec.path("repositories").get("secretRef");
        spec.remove("repositories");
        var git = spec.putArray("inputs").addObject().putObject("git").put("url", url);
        Optional.ofNullable(secret).ifPresent(name -> git.set("secretRef", name));
        Optional.ofNullable(spec.at("/pullRequest/base").textValue()).ifPresent(base -> git.put("ref", base));
        metadata.getLabels().put(RepositoriesSpec.TEMPLATE_LABEL, template.ledgerUid());
        return this;
    }

    /** Changes to it apply to the run. */
    ObjectNode spec() {
        return spec;
    }

    public SwarmTask build() {
        var run = new SwarmTask();
        run.setMetadata(metadata);
        run.setSpec(KubernetesClients.JSON.convertValue(spec, SwarmTaskSpec.class));
        return run;
    }

    /** Blocks. An earlier operator may have created it, without having written the template's status. */
    public void create(KubernetesClient client, EventRecorder events) {
        try {
            client.resource(build()).create();
            events.normal(template, "RunCreated", "created SwarmTask " + metadata.getName());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                events.warning(template, "RunNotCreated",
                        "SwarmTask " + metadata.getName() + " is tried again: " + e.getMessage());
                throw e;
            }
        }
    }
}
