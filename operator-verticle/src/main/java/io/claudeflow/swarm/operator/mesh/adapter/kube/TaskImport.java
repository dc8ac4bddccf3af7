package io.claudeflow.swarm.operator.mesh.adapter.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.restore.RestoredStatus;
import io.claudeflow.swarm.operator.mesh.restore.TaskSuccession;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes the SwarmTasks of a backup to the API server. It may be repeated after a failure at any point: a task that was created but has no
 * status yet is like one whose manifest was applied before the restore. Blocks.
 */
public final class TaskImport {
    /** Fields of the spec that may differ although the task is the same. */
    private static final Set<String> CONTROLS = Set.of("clusterRef", "priority", "suspend", "cancel", "rerun",
            "unmasked",
            "ttlSecondsAfterFinished");
    private static final Duration CACHE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final KubernetesClient client;
    private final PrimaryResourceCache<SwarmTask> cache;
    private final TaskSuccession succession;
    private final SwarmId swarm;
    private final RestoredStatus statuses;
    private final TaskBinding binding = new TaskBinding();

    public TaskImport(KubernetesClient client, PrimaryResourceCache<SwarmTask> cache, TaskSuccession succession,
            Instant now) {
        this.client = client;
        this.cache = cache;
        this.succession = succession;
        swarm = succession.swarm();
        statuses = new RestoredStatus(swarm, now);
    }

    /** Returns once the operator's cache shows the tasks as restored. It would otherwise run them again, or sweep their data. */
    public RestoredTasks write(byte[] page) throws InterruptedException {
        var all = RestoredTasks.NONE;
        var written = new ArrayList<String>();
        for (var saved : SavedTasks.read(page)) {
            var name = saved.getMetadata().getName();
            try {
                var one = restore(saved);
                if (one.restored() > 0) {
                    written.add(name);
                }
                all = all.plus(one);
            } catch (KubernetesClientException e) {
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        "the API server does not take the SwarmTask " + name + ": "
                                + ApplyResult.words(e),
                        e);
            }
        }
        for (var name : written) {
            awaitCached(name);
        }
        return all;
    }

    private RestoredTasks restore(GenericKubernetesResource object) {
        var saved = SavedTasks.typed(object);
        var name = saved.getMetadata().getName();
        var present = resource(name).get();
        if (present == null
                && SavedTasks.templates(saved, cache, swarm).anyMatch(template -> Owner.controls(template, saved))) {
            // Its template has outlived the backup, and has pruned this run since.
            return RestoredTasks.NONE;
        }
        var task = present == null ? create(object) : present;
        var relation = succession.relation(task, saved);
        if (relation == TaskSuccession.Relation.UNTOUCHED && sameWork(task, saved)) {
            if (!binding.ended(saved) && !suspended(task)) {
                task = suspend(name);
            }
            writeStatus(task, statuses.recreated(task, saved));
        } else if (relation != TaskSuccession.Relation.SAME) {
            return RestoredTasks.oneSkipped(name);
        } else if (!swarm.clusterUid().equals(binding.boundUid(task))) {
            writeStatus(task, statuses.inherited(task));
        }
        return RestoredTasks.oneRestored(
                suspended(task) && task.getMetadata().getLabels().containsKey(RestoredTasks.SUSPENDED_LABEL));
    }

    /** Finalizers and other owners than its template are left out, because their controllers may not exist here. */
    private SwarmTask create(GenericKubernetesResource saved) {
        var meta = saved.getMetadata();
        var spec = new LinkedHashMap<>(saved.<Map<String, Object>>get("spec"));
        spec.replace("clusterRef", swarm.cluster());
        var task = new GenericKubernetesResourceBuilder().withApiVersion(saved.getApiVersion())
                .withKind(saved.getKind())
                .withNewMetadata()
                .withName(meta.getName())
                .withNamespace(swarm.namespace())
                .withLabels(meta.getLabels())
                .removeFromLabels(RestoredTasks.SUSPENDED_LABEL)
                .withAnnotations(meta.getAnnotations())
                .withOwnerReferences(SavedTasks.templates(saved, cache, swarm).map(Owner::controlledBy).toList())
                .endMetadata()
                .addToAdditionalProperties("spec", spec)
                .build();
        return SavedTasks.typed(SavedTasks.api(client, swarm.namespace()).resource(task).create());
    }

    /** A task whose manifest has changed must not get the saved result. A template has none, so any template continues a saved one. */
    private static boolean sameWork(SwarmTask task, SwarmTask saved) {
        return task.getSpec().schedule() != null && saved.getSpec().schedule() != null
                || work(task).equals(work(saved));
    }

    private static ObjectNode work(SwarmTask task) {
        return KubernetesClients.JSON.convertValue(task.getSpec(), ObjectNode.class).remove(CONTROLS);
    }

    private static boolean suspended(SwarmTask task) {
        return Boolean.TRUE.equals(task.getSpec().suspend());
    }

    private SwarmTask suspend(String name) {
        return resource(name).patch(PatchContext.of(PatchType.JSON_MERGE), KubernetesClients.JSON.asJson(
                Map.of("metadata", Map.of("labels", Map.of(RestoredTasks.SUSPENDED_LABEL, "true")), "spec",
                        Map.of("suspend", true))));
    }

    private void writeStatus(SwarmTask task, SwarmTaskStatus status) {
        if (status.message() == null && task.getStatus() != null && task.getStatus().message() != null) {
            // The cluster operator may have said that there is no SwarmCluster. Only the owner of a field can remove it.
            apply(task, statuses.waiting(task));
        }
        apply(task, status);
    }

    private void apply(SwarmTask task, SwarmTaskStatus status) {
        var patch = new SwarmTask();
        patch.setMetadata(new ObjectMetaBuilder().withName(task.getMetadata().getName())
                .withNamespace(swarm.namespace())
                .withUid(task.getMetadata().getUid())
                .build());
        patch.setStatus(status);
        client.resource(patch).subresource("status").patch(ServerSideApply.as(Labels.MESH_OPERATOR));
    }

    private void awaitCached(String name) throws InterruptedException {
        long end = System.nanoTime() + CACHE_TIMEOUT.toNanos();
        while (cache.get(swarm.namespace(), name)
                .filter(task -> swarm.clusterUid().equals(binding.boundUid(task)))
                .isEmpty()) {
            if (System.nanoTime() - end > 0) {
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        "the API server's watch has not delivered the SwarmTask " + name);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private Resource<SwarmTask> resource(String name) {
        return client.resources(SwarmTask.class).inNamespace(swarm.namespace()).withName(name);
    }
}
