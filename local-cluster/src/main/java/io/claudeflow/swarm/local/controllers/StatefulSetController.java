package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reconciles StatefulSets: pods {@code <set>-<n>} with one claim per claim template. With OrderedReady, each pod starts when the previous
 * one is ready, and the highest is stopped first; with Parallel, all start or stop at once. In both cases, a changed template recreates
 * pods one at a time, from the highest ordinal. Revisions are template hashes; there are no ControllerRevisions, so {@code kubectl rollout
 * undo} does not work.
 */
final class StatefulSetController {
    static final String REVISION_LABEL = "controller-revision-hash";

    private final KubernetesClient client;
    private final OwnedPods pods;
    private final SetClaims claims;
    private final WorkQueue<NamespacedName> queue;

    StatefulSetController(KubernetesClient client, Informers informers, WorkQueues queues, EventRecorder events) {
        this.client = client;
        this.pods = new OwnedPods(client, events);
        this.claims = new SetClaims(client, informers.of(PersistentVolumeClaim.class).getStore());
        this.queue = queues.create("stateful-sets", 8, this::reconcile);
        informers.onChange(StatefulSet.class, set -> queue.add(NamespacedName.of(set)));
        informers.onChange(Pod.class, PodTemplates::standing,
                pod -> Owners.controller(pod, "StatefulSet").ifPresent(queue::add));
    }

    private void reconcile(NamespacedName key) {
        var set = client.apps().statefulSets().inNamespace(key.namespace()).withName(key.name()).get();
        if (set == null) {
            return;
        }
        var revision = set.getMetadata().getName() + "-" + PodTemplates.hash(set.getSpec().getTemplate());
        var present = new TreeMap<Integer, Pod>();
        for (var pod : pods.of(set, set.getSpec().getSelector())) {
            ordinal(set, pod).ifPresent(ordinal -> present.put(ordinal, pod));
        }
        if (set.getMetadata().getDeletionTimestamp() == null) {
            claims.follow(set);
            act(set, present, revision);
        }
        report(set, present.values(), revision);
    }

    private void act(StatefulSet set, TreeMap<Integer, Pod> present, String revision) {
        boolean ordered = !"Parallel".equals(set.getSpec().getPodManagementPolicy());
        int first = start(set);
        int end = first + replicas(set);
        for (var pod : present.values()) {
            if (PodTemplates.ended(pod) && pod.getMetadata().getDeletionTimestamp() == null) {
                pods.delete(set, pod);
                return;
            }
        }
        for (int ordinal = first; ordinal < end; ordinal++) {
            var pod = present.get(ordinal);
            if (pod == null) {
                create(set, ordinal, revision);
            }
            if (ordered
                    && (pod == null || !PodTemplates.ready(pod) || pod.getMetadata().getDeletionTimestamp() != null)) {
                if (pod != null && outdated(pod, revision) && !PodTemplates.ready(pod)) {
                    break;
                }
                return;
            }
        }
        boolean stopping = false;
        for (var entry : new ArrayList<>(present.descendingMap().entrySet())) {
            if (entry.getKey() >= first && entry.getKey() < end) {
                continue;
            }
            if (entry.getValue().getMetadata().getDeletionTimestamp() == null && !(ordered && stopping)) {
                claims.beforeScaleIn(set, entry.getValue());
                pods.delete(set, entry.getValue());
            }
            stopping = true;
        }
        if (!stopping || !ordered) {
            update(set, present.headMap(end).tailMap(first), revision);
        }
    }

    private void update(StatefulSet set, Map<Integer, Pod> present, String revision) {
        var strategy = set.getSpec().getUpdateStrategy();
        if (strategy != null && "OnDelete".equals(strategy.getType())) {
            return;
        }
        var rolling = strategy == null ? null : strategy.getRollingUpdate();
        int partition = rolling == null || rolling.getPartition() == null ? 0 : rolling.getPartition();
        next(present, start(set) + partition, start(set) + replicas(set), revision)
                .ifPresent(pod -> pods.delete(set, pod));
    }

    /**
     * The pod to recreate next: the highest one with an old revision, once all pods above it exist, have the new revision and are ready. A
     * missing pod stops the update, because with two of three replicas missing a Raft group would have no majority.
     */
    static Optional<Pod> next(Map<Integer, Pod> present, int first, int end, String revision) {
        for (int ordinal = end - 1; ordinal >= first; ordinal--) {
            var pod = present.get(ordinal);
            if (pod == null || pod.getMetadata().getDeletionTimestamp() != null) {
                return Optional.empty();
            }
            if (outdated(pod, revision)) {
                return Optional.of(pod);
            }
            if (!PodTemplates.ready(pod)) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static boolean outdated(Pod pod, String revision) {
        return !revision.equals(PodTemplates.orEmpty(pod.getMetadata().getLabels()).get(REVISION_LABEL));
    }

    private void create(StatefulSet set, int ordinal, String revision) {
        var name = set.getMetadata().getName() + "-" + ordinal;
        claims.ensure(set, ordinal);
        var pod = PodTemplates.pod(set.getSpec().getTemplate(), set, name);
        var labels = pod.getMetadata().getLabels();
        labels.put(REVISION_LABEL, revision);
        labels.put("statefulset.kubernetes.io/pod-name", name);
        labels.put("apps.kubernetes.io/pod-index", Integer.toString(ordinal));
        pod.getSpec().setHostname(name);
        pod.getSpec().setSubdomain(set.getSpec().getServiceName());
        claims.mount(set, ordinal, pod);
        pods.create(set, pod);
    }

    private void report(StatefulSet set, Iterable<Pod> present, String revision) {
        int replicas = 0;
        int ready = 0;
        int updated = 0;
        for (var pod : present) {
            boolean active = PodTemplates.active(pod);
            replicas++;
            ready += active && PodTemplates.ready(pod) ? 1 : 0;
            updated += active && !outdated(pod, revision) ? 1 : 0;
        }
        var before = set.getStatus();
        boolean complete = updated == replicas(set) && replicas == updated;
        var current = complete || before == null || before.getCurrentRevision() == null
                ? revision
                : before.getCurrentRevision();
        var status = new StatefulSetStatusBuilder().withReplicas(replicas)
                .withReadyReplicas(ready == 0 ? null : ready)
                .withAvailableReplicas(ready)
                .withCurrentReplicas(
                        complete ? Integer.valueOf(updated) : DeploymentReport.nullable(replicas - updated))
                .withUpdatedReplicas(DeploymentReport.nullable(updated))
                .withCurrentRevision(current)
                .withUpdateRevision(revision)
                .withCollisionCount(0)
                .withObservedGeneration(set.getMetadata().getGeneration())
                .build();
        if (!status.equals(before)) {
            set.setStatus(status);
            client.apps().statefulSets().resource(set).updateStatus();
        }
    }

    private static Optional<Integer> ordinal(StatefulSet set, Pod pod) {
        var name = pod.getMetadata().getName();
        var prefix = set.getMetadata().getName() + "-";
        try {
            return name.startsWith(prefix)
                    ? Optional.of(Integer.parseInt(name.substring(prefix.length())))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    static int start(StatefulSet set) {
        var ordinals = set.getSpec().getOrdinals();
        return ordinals == null || ordinals.getStart() == null ? 0 : ordinals.getStart();
    }

    static int replicas(StatefulSet set) {
        return set.getSpec().getReplicas() == null ? 1 : set.getSpec().getReplicas();
    }
}
