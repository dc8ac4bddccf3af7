package io.claudeflow.swarm.operator.mesh.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.api.v1alpha1.task.UsageStatus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates one run for each repository of a template, a few at a time, and passes retries, suspension and cancellation on to the runs. The methods block. */
public record RepositoryRuns(PrimaryResourceCache<SwarmTask> tasks, EventRecorder events, String cluster) {
    private static final int DEFAULT_PARALLELISM = 4;
    /** The annotation with the template's {@code spec.rerun.number} at the time when a run was created or last retried by the template. */
    private static final String RERUN = "swarm.claudeflow.io/template-rerun";
    /** The value of {@link #RERUN} in a run that the template has cancelled. A retry of the template leaves out a run that a person has cancelled. */
    private static final String CANCELLED = "cancelled";

    /** The values for the template's status. */
    public record Progress(RepositoriesStatus counts, @Nullable UsageStatus usage, String firstFailure) {}

    static int parallelism(SwarmTask template) {
        return Objects.requireNonNullElse(Objects.requireNonNull(template.getSpec().repositories()).parallelism(),
                DEFAULT_PARALLELISM);
    }

    /** Builds the run of the first repository without creating it, so that the caller can check whether the swarm would accept it. */
    public SwarmTask sample(SwarmTask template) {
        return run(template, Objects.requireNonNull(template.getSpec().repositories()).urls().getFirst()).build();
    }

    /**
     * Whether more runs have completed than the template's status says. For a template that has ended, this means that a person has retried a run with
     * success.
     */
    public boolean improved(SwarmTask template) {
        var counts = template.getStatus().repositories();
        return counts != null
                && Runs.of(template, tasks).stream().filter(run -> Runs.phase(run) == Phase.COMPLETED).count() > Objects
                        .requireNonNullElse(counts.completed(), 0);
    }

    /** @param paused whether no further run may begin now */
    public Progress advance(SwarmTask template, boolean paused, KubernetesClient client) {
        var spec = template.getSpec();
        var urls = Objects.requireNonNull(spec.repositories()).urls();
        var previousCounts = template.getStatus() == null ? null : template.getStatus().repositories();
        int created = previousCounts == null ? 0 : Objects.requireNonNullElse(previousCounts.created(), 0);
        var runs = existingRuns(template, urls.subList(0, Math.min(created, urls.size())), client);
        boolean cancelled = Boolean.TRUE.equals(spec.cancel());
        boolean specChanged = template.getStatus() != null
                && !template.getMetadata().getGeneration().equals(template.getStatus().observedGeneration());
        var active = runs.values().stream().filter(run -> !Runs.phase(run).terminal()).toList();
        for (var run : active) {
            if (cancelled) {
                cancel(run, client);
            } else if (specChanged) {
                Runs.patch(run, Map.of("spec", mutableFieldsPatch(spec)), client);
            }
        }
        int freeSlots = paused || cancelled ? 0 : parallelism(template) - active.size();
        var phases = new ArrayList<Phase>();
        for (int index = 0; index < urls.size(); index++) {
            var run = runs.get(urls.get(index));
            boolean waits = !cancelled && (run == null ? index >= created : awaitsRetry(template, run));
            if (waits && freeSlots > 0) {
                freeSlots--;
                if (run == null) {
                    run(template, urls.get(index)).create(client, events);
                    created = index + 1;
                } else {
                    retry(template, run, client);
                }
            }
            if (run != null) {
                created = Math.max(created, index + 1);
            }
            phases.add(waits ? Phase.PENDING : run == null ? Phase.CANCELLED : Runs.phase(run));
        }
        var failure = urls.stream()
                .flatMap(url -> Stream.ofNullable(runs.get(url)))
                .filter(run -> Runs.phase(run) == Phase.FAILED)
                .findFirst();
        return new Progress(Runs.count(phases, created, runs.values()), Runs.usage(runs.values()),
                failure.map(run -> run.getMetadata().getName() + ": " + run.getStatus().message()).orElse(""));
    }

    /** Returns the existing runs by repository URL. A run that is missing from the cache is either new or deleted, and only the API server knows which. */
    private Map<String, SwarmTask> existingRuns(SwarmTask template, List<String> createdUrls, KubernetesClient client) {
        var runs = new HashMap<String, SwarmTask>();
        Runs.of(template, tasks).forEach(run -> runs.put(Runs.url(run), run));
        // Only the newest ones can be missing from the cache.
        for (var url : createdUrls.subList(Math.max(0, createdUrls.size() - parallelism(template)),
                createdUrls.size())) {
            runs.computeIfAbsent(url,
                    _ -> client.resources(SwarmTask.class)
                            .inNamespace(template.getMetadata().getNamespace())
                            .withName(name(template, url))
                            .get());
        }
        return runs;
    }

    private static String name(SwarmTask template, String url) {
        return TemplateRun.name(template.getMetadata().getName() + "-" + TemplateRun.shortName(url),
                template.ledgerUid() + url);
    }

    private TemplateRun run(SwarmTask template, String url) {
        var run = new TemplateRun(template, cluster, name(template, url)).on(url)
                .annotate(RERUN, rerunNumber(template));
        // A run must not expire by itself: the template needs its runs for its status, and they are deleted with it when it expires.
        run.spec().remove("ttlSecondsAfterFinished");
        Optional.ofNullable(template.getSpec().rerun())
                .ifPresent(rerun -> rerun.parameters()
                        .forEach((name, value) -> run.spec().withObjectProperty("parameters").put(name, value)));
        return run;
    }

    private static String rerunNumber(SwarmTask template) {
        var rerun = template.getSpec().rerun();
        return rerun == null ? "0" : rerun.number().toString();
    }

    private static void cancel(SwarmTask run, KubernetesClient client) {
        if (!Boolean.TRUE.equals(run.getSpec().cancel())) {
            Runs.patch(run,
                    Map.of("metadata", Map.of("annotations", Map.of(RERUN, CANCELLED)), "spec", Map.of("cancel", true)),
                    client);
        }
    }

    private static boolean awaitsRetry(SwarmTask template, SwarmTask run) {
        var rerun = template.getSpec().rerun();
        return rerun != null && !rerunNumber(template).equals(Runs.annotation(run, RERUN))
                && (Runs.phase(run) == Phase.FAILED
                        || Runs.phase(run) == Phase.CANCELLED && Runs.annotation(run, RERUN).equals(CANCELLED)
                        || Runs.phase(run) == Phase.COMPLETED && Boolean.TRUE.equals(rerun.all()));
    }

    private static void retry(SwarmTask template, SwarmTask run, KubernetesClient client) {
        var rerun = Objects.requireNonNull(template.getSpec().rerun());
        var spec = mutableFieldsPatch(template.getSpec()).putNull("cancel");
        spec.putObject("rerun")
                .put("number", Objects.requireNonNullElse(run.getStatus().rerun(), 0) + 1)
                .put("all", rerun.all())
                .put("repairs", rerun.repairs())
                .putNull("items")
                .putPOJO("parameters", rerun.parameters());
        Runs.patch(run, Map.of("metadata", Map.of("annotations", Map.of(RERUN, rerunNumber(template))), "spec", spec),
                client);
    }

    /** A merge patch with the fields that may change in a task that has begun. */
    private static ObjectNode mutableFieldsPatch(SwarmTaskSpec template) {
        var all = KubernetesClients.JSON.convertValue(template, ObjectNode.class);
        var patch = all.objectNode();
        Stream.of("suspend", "priority", "budget").forEach(field -> patch.set(field, all.get(field)));
        if (all.get("pullRequest") instanceof ObjectNode pullRequest) {
            // A merge patch removes only the fields that it sets to null.
            Stream.of("allowCiChanges", "draft", "title", "labels")
                    .forEach(field -> pullRequest.set(field, pullRequest.get(field)));
            patch.set("pullRequest", pullRequest);
        }
        return patch;
    }
}
