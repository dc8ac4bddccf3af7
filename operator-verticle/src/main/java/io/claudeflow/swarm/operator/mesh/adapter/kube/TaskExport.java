package io.claudeflow.swarm.operator.mesh.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.operator.mesh.restore.TaskSuccession;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a swarm's SwarmTasks from the API server for a backup, and holds only one page of them at a time. Templates come first, because a
 * run can be restored only after its owner. Blocks.
 */
public record TaskExport(KubernetesClient client, PrimaryResourceCache<SwarmTask> cache, TaskSuccession succession) {
    /** The API server limits a page only by count. Tasks with the longest results make one of about 1 MiB. */
    private static final long PAGE_SIZE = 16;
    /** Precedes the API server's continue token in a cursor. Any other cursor is the key of the last template that was read. */
    private static final String LIST = "/";

    public PartTransfer.Page read(String cursor) {
        return cursor.startsWith(LIST) ? others(cursor.substring(LIST.length())) : templates(cursor);
    }

    private PartTransfer.Page templates(String after) {
        var namespace = succession.swarm().namespace();
        var keys = cache.list(namespace)
                .stream()
                .filter(TaskExport::template)
                .map(TaskExport::key)
                .filter(key -> key.compareTo(after) > 0)
                .sorted()
                .toList();
        // An owner has to be in the cache before its runs are restored, so they are on different pages.
        var taken = keys.stream().filter(key -> key.charAt(0) == keys.getFirst().charAt(0)).limit(PAGE_SIZE).toList();
        var found = taken.stream()
                .map(key -> SavedTasks.api(client, namespace).withName(key.substring(1)).get())
                .filter(Objects::nonNull)
                .toList();
        return page(found, TaskExport::template, taken.size() == keys.size() ? LIST : taken.getLast());
    }

    /** Schedules sort first, because their runs may be templates with repositories. */
    private static String key(SwarmTask template) {
        return (template.getSpec().schedule() == null ? "1" : "0") + template.getMetadata().getName();
    }

    private PartTransfer.Page others(String token) {
        try {
            var list = SavedTasks.api(client, succession.swarm().namespace())
                    .list(new ListOptionsBuilder().withLimit(PAGE_SIZE)
                            .withContinue(token.isEmpty() ? null : token)
                            .build());
            return page(list.getItems(), task -> !template(task), cursor(list.getMetadata()));
        } catch (KubernetesClientException e) {
            // A token expires after some minutes. The refusal has one that continues with the present objects.
            var next = e.getCode() == HttpURLConnection.HTTP_GONE && e.getStatus() != null
                    ? cursor(e.getStatus().getMetadata())
                    : null;
            if (next == null) {
                throw e;
            }
            return new PartTransfer.Page(SavedTasks.write(List.of()), 0, next);
        }
    }

    private PartTransfer.Page page(List<GenericKubernetesResource> found, Predicate<SwarmTask> wanted,
            @Nullable String next) {
        var saved = new ArrayList<GenericKubernetesResource>();
        long incidental = 0;
        for (var object : found) {
            var task = SavedTasks.typed(object);
            if (wanted.test(task) && succession.saves(task)) {
                saved.add(object);
                incidental += task.getSpec().schedule() != null || succession.predatesSwarm(
                        SavedTasks.templates(task, cache, succession.swarm()).findFirst().orElse(task)) ? 1 : 0;
            }
        }
        return new PartTransfer.Page(SavedTasks.write(saved), saved.size(), next, incidental);
    }

    private static @Nullable String cursor(@Nullable ListMeta list) {
        return list == null || list.getContinue() == null || list.getContinue().isEmpty()
                ? null
                : LIST + list.getContinue();
    }

    private static boolean template(SwarmTask task) {
        return task.getSpec().schedule() != null || task.getSpec().repositories() != null;
    }
}
