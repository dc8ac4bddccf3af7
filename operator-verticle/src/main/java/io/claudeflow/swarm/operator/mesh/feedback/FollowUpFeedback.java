package io.claudeflow.swarm.operator.mesh.feedback;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesSpec;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Gives a task that continues another one the {@link Feedback} on their pull request, before its work begins. Blocks. */
public record FollowUpFeedback(PrimaryResourceCache<SwarmTask> tasks, KubernetesClient client) {
    /**
     * Writes the present feedback into the task's parameters, in the place of what it has copied from the earlier task. Returns whether that has changed its spec.
     *
     * @param task one whose delivery has been checked
     */
    public boolean addTo(SwarmTask task, Forge forge) {
        var spec = task.getSpec();
        var number = spec.pullRequest() == null ? null : spec.pullRequest().number();
        if (spec.continues() == null || number == null) {
            return false;
        }
        var feedback = read(task, forge, number);
        var parameters = new HashMap<>(feedback.parameters());
        var earlierLogs = spec.parameters().get(Feedback.LOGS);
        if (spec.parameters().containsKey(Feedback.EARLIER_LOGS)
                || earlierLogs != null && !earlierLogs.equals(parameters.get(Feedback.LOGS))) {
            parameters.put(Feedback.EARLIER_LOGS, "The logs of CI in earlier messages are out of date.");
        }
        var changed = Stream.of(Feedback.TEXT, Feedback.DIFF, Feedback.LOGS, Feedback.EARLIER_LOGS)
                .filter(name -> !Objects.equals(parameters.get(name), spec.parameters().get(name)))
                .toList();
        if (!changed.isEmpty() || !feedback.warnings().equals(Set.copyOf(FeedbackWarning.of(task)))) {
            var patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/metadata/annotations")
                    .put(FeedbackWarning.ANNOTATION, FeedbackWarning.stored(feedback.warnings()));
            // A null removes the parameter.
            changed.forEach(name -> patch.withObject("/spec/parameters").put(name, parameters.get(name)));
            client.resources(SwarmTask.class)
                    .inNamespace(task.getMetadata().getNamespace())
                    .withName(task.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        }
        return !changed.isEmpty();
    }

    /** The person's own message is the work, so it goes on if the token may not read the feedback. */
    private Feedback.Data read(SwarmTask task, Forge forge, long number) {
        try {
            var pull = forge.reviews()
                    .find(number)
                    .orElseThrow(() -> ForgeException.refused("there is no pull request " + number));
            var templates = templates(task);
            var maintainers = templates.stream().flatMap(watched -> watched.maintainers().stream()).toList();
            return new Feedback(forge.reviews(), new Maintainers(forge, maintainers),
                    forge.branches().tip(pull.branch()).map(pull::at).orElse(pull),
                    templates.stream().anyMatch(watched -> Boolean.TRUE.equals(watched.logs())))
                    .dataIfAny(Instant.parse(task.getMetadata().getCreationTimestamp()));
        } catch (ForgeException e) {
            if (e.retryAfter().isPresent()) {
                throw e;
            }
            return new Feedback.Data(Map.of(), Set.of(FeedbackWarning.UNREADABLE));
        }
    }

    /** A follow-up has no template, so it takes the maintainers and the setting for logs from those that watch its repository. */
    private List<RepositoriesSpec> templates(SwarmTask task) {
        var repository = RepositoryUrl.parse(Objects.requireNonNull(task.getSpec().inputs().getFirst().git()).url())
                .identity();
        return tasks.list(task.getMetadata().getNamespace())
                .stream()
                .flatMap(other -> Stream.ofNullable(other.getSpec().repositories()))
                .filter(watched -> watched.urls().stream().anyMatch(url -> isAddressOf(repository, url)))
                .toList();
    }

    private static boolean isAddressOf(String repository, String url) {
        try {
            return RepositoryUrl.parse(url).identity().equals(repository);
        } catch (ForgeException invalid) {
            return false;
        }
    }
}
