package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.resource.ConditionSeverity;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.localswarm.carry.CarryOver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Applies the files of one start in order, and checks whether a SwarmCluster took their objects. */
final class Manifests {
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final long LOOK_MILLIS = 100;
    private static final String RESOLVED = "ClusterResolved";

    private final KubeApi api;
    private final Listener listener;
    private final List<Applier.Applied> applied = new ArrayList<>();
    private final List<CarryOver> carried = new ArrayList<>();

    Manifests(KubeApi api, Listener listener) {
        this.api = api;
        this.listener = listener;
    }

    /** Applies the objects and reports each; stops at the first refusal. */
    void apply(List<Manifest> manifests, StartupView view) {
        var applier = new Applier(api);
        for (var manifest : manifests) {
            var one = apply(manifest, applier);
            applied.add(one);
            view.applied(one.sentence());
            if (manifest.kind().equals("SwarmCluster")) {
                CarryOver.into(one.object(), api, listener).ifPresent(carry -> {
                    var _ = carry.model();
                    carried.add(carry);
                });
            }
        }
    }

    private Applier.Applied apply(Manifest manifest, Applier applier) {
        var models = new ModelSetting(api);
        if (models.hasCarried(manifest)) {
            return models.apply(applier, manifest, api.namespace(), false);
        }
        models.keep(manifest).ifPresent(listener::say);
        return applier.apply(manifest, api.namespace(), false);
    }

    /** Gives the applied SwarmClusters the memory of the automatic one. */
    void carryMemory() throws InterruptedException {
        for (var carry : carried) {
            carry.memory();
        }
    }

    /** The applied SwarmClusters, as {@code namespace/name}. */
    List<String> clusters() {
        return applied.stream()
                .filter(one -> one.type().kind().equals("SwarmCluster"))
                .map(one -> one.object().qualifiedName())
                .toList();
    }

    /** A message for each object that no SwarmCluster could take. Waits up to three seconds for the operator to decide. */
    List<String> unresolved() throws InterruptedException {
        long end = System.nanoTime() + SETTLING.toNanos();
        var sentences = new ArrayList<String>();
        for (var one : applied) {
            if (!List.of("SwarmTask", "SwarmAgent", "SwarmMemory").contains(one.type().kind())) {
                continue;
            }
            var object = one.object();
            while (object.condition(RESOLVED).isEmpty() && object.text("status.clusterUid").isEmpty()
                    && System.nanoTime() < end) {
                Thread.sleep(LOOK_MILLIS);
                object = new KubeObject(api.get(one.type().path(object.namespace(), object.name())));
            }
            var name = one.type().singular() + "/" + object.name();
            object.condition(RESOLVED)
                    .filter(condition -> condition.status().equals("False"))
                    .ifPresent(condition -> sentences.add(name + ": " + ConditionSeverity.sentence(condition)));
        }
        return sentences;
    }
}
