package io.claudeflow.swarm.operator.shared.adapter.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The form in which the operators cache SwarmTasks, so that a task takes a few kilobytes whatever its size. An outline lacks the result, the approvals and
 * the subtasks' status of a task that has ended, and the {@link #CONTENT} of a long spec. Whoever needs these, or writes a final status back,
 * calls {@link #whole}. Managed fields and long annotations are never cached, because the operators do not read them.
 */
public final class TaskOutlines {
    /** A page is in the heap as a whole, and a task may have more than a megabyte. */
    static final long PAGE = 50;

    /** An annotation that exists only in the caches: the API server refuses a name with spaces. */
    private static final String OUTLINE = "cached as an outline";
    /** The value of that annotation if the whole status lists subtasks. */
    private static final String WITH_SUBTASKS = "with subtasks";
    private static final List<String> CONTENT = List.of("task", "subtasks", "parameters", "environment", "answer",
            "consensus");
    private static final int MAX_SPEC_CHARS = 2_048;
    private static final int MAX_ANNOTATION_CHARS = 256;

    private TaskOutlines() {}

    static <T extends HasMetadata> ItemStore<T> store() {
        return new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
            @Override
            public T put(String key, T object) {
                return super.put(key, reduce(object));
            }
        };
    }

    /**
     * Reduces a SwarmTask that has just been received, and leaves other kinds alone. It changes the object itself, because an informer also
     * queues that for its listeners.
     */
    static <T extends HasMetadata> T reduce(T object) {
        if (object instanceof SwarmTask task) {
            var annotations = new HashMap<>(Objects.requireNonNullElse(task.getMetadata().getAnnotations(), Map.of()));
            annotations.values().removeIf(value -> value == null || value.length() > MAX_ANNOTATION_CHARS);
            boolean subtasks = hasSubtaskStatus(task);
            boolean spec = reduceSpec(task);
            if (reduceStatus(task) || spec) {
                annotations.put(OUTLINE, subtasks ? WITH_SUBTASKS : "");
            }
            task.getMetadata().setAnnotations(Map.copyOf(annotations));
            task.getMetadata().setManagedFields(List.of());
        }
        return object;
    }

    private static boolean reduceSpec(SwarmTask task) {
        if (KubernetesClients.JSON.asJson(task.getSpec()).length() <= MAX_SPEC_CHARS) {
            return false;
        }
        var fields = KubernetesClients.JSON.convertValue(task.getSpec(), ObjectNode.class).remove(CONTENT);
        task.setSpec(KubernetesClients.JSON.convertValue(fields, SwarmTaskSpec.class));
        return true;
    }

    /** Drops the large fields from the status of a task that has ended, and returns whether the task has ended. */
    private static boolean reduceStatus(SwarmTask task) {
        if (!ended(task)) {
            return false;
        }
        task.setStatus(
                task.getStatus().toBuilder().result(null).subtasks(List.of()).decidedApprovals(List.of()).build());
        return true;
    }

    /** The task with all its fields; an outline is read from the API server, which may have a newer version. Empty: it is gone. Blocks. */
    public static Optional<SwarmTask> whole(SwarmTask cached, KubernetesClient client) {
        var meta = cached.getMetadata();
        if (!isOutline(cached)) {
            return Optional.of(cached);
        }
        return Optional.ofNullable(
                client.resources(SwarmTask.class).inNamespace(meta.getNamespace()).withName(meta.getName()).get())
                .filter(read -> read.getMetadata().getUid().equals(meta.getUid()));
    }

    /** Throws for the outline of an ended task, because a status that is computed from it would erase the result. */
    static void requireWholeStatus(HasMetadata object) {
        if (object instanceof SwarmTask task && isOutline(task) && ended(task)) {
            throw new IllegalStateException(
                    "the final status of " + task.getMetadata().getName() + " was computed from its outline");
        }
    }

    public static boolean isOutline(SwarmTask task) {
        return task.getMetadata().getAnnotations() != null && task.getMetadata().getAnnotations().containsKey(OUTLINE);
    }

    /** Whether the whole status lists subtasks. An outline still tells that. */
    public static boolean hasSubtaskStatus(SwarmTask task) {
        return (task.getStatus() != null && !task.getStatus().subtasks().isEmpty())
                || (isOutline(task) && WITH_SUBTASKS.equals(task.getMetadata().getAnnotations().get(OUTLINE)));
    }

    private static boolean ended(SwarmTask task) {
        var phase = task.getStatus() == null ? null : task.getStatus().phase();
        return phase != null && phase.terminal();
    }
}
