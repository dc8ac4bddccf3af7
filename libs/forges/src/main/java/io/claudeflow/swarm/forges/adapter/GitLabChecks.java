package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Reviews.Checks;
import io.claudeflow.swarm.forges.Reviews.FailedCheck;
import io.claudeflow.swarm.forges.Reviews.Pull;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads what has failed for the tip of a merge request on GitLab. The statuses of a commit are the jobs of its pipelines, the jobs that trigger other
 * pipelines, and the reports of other systems. They lack the jobs of child pipelines, whose trigger passes unless it was told to wait for them.
 */
final class GitLabChecks {
    private static final int MAX_PIPELINES = 50;
    private static final String HIDDEN = "Failed jobs are unknown, because CI/CD is turned off for the project, or hidden from the token's user.";

    private final RestApi project;
    private final Pull pull;
    private final Map<Long, Pipeline> pipelines = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** Neither list has jobs that were retried. */
    private record Pipeline(List<JsonNode> failedJobs, List<JsonNode> triggers) {
        static final Pipeline UNKNOWN = new Pipeline(List.of(), List.of());
    }

    GitLabChecks(RestApi project, Pull pull) {
        this.project = project;
        this.pull = pull;
    }

    Checks failed() {
        var statuses = new ArrayList<JsonNode>();
        for (var commit : commits()) {
            project.listIfAllowed("/repository/commits/" + RestApi.encode(commit) + "/statuses?per_page=100", "")
                    .ifPresentOrElse(statuses::addAll, () -> warnings.add(HIDDEN));
        }
        var failed = new ArrayList<FailedCheck>();
        // A monorepo may have more pipelines than are read, so those that are known to have failed come first.
        var newest = RestReviews.newestByName(statuses, "name")
                .sorted(Comparator.comparing(status -> !hasFailed(status) && !hasFailedChild(status)))
                .toList();
        for (var status : newest) {
            long id = status.path("id").asLong();
            var pipeline = pipeline(status.path("pipeline_id").asLong());
            var inChild = trigger(status).flatMap(trigger -> inChild(trigger, text(status, "/name")).stream()).toList();
            failed.addAll(inChild);
            if (inChild.isEmpty() && hasFailed(status)) {
                boolean isJob = pipeline.failedJobs().stream().anyMatch(job -> job.path("id").asLong() == id);
                failed.add(new FailedCheck(text(status, "/name"), text(status, "/description"), address(status),
                        isJob ? id : 0));
            }
        }
        failed.sort(Comparator.comparing(FailedCheck::name));
        return new Checks(List.copyOf(failed), List.copyOf(warnings));
    }

    /** Empty unless the status is that of a job which triggers a pipeline. */
    private Stream<JsonNode> trigger(JsonNode status) {
        return pipeline(status.path("pipeline_id").asLong()).triggers()
                .stream()
                .filter(trigger -> trigger.path("id").asLong() == status.path("id").asLong());
    }

    private boolean hasFailedChild(JsonNode status) {
        return trigger(status).anyMatch(trigger -> hasFailed(trigger.path("downstream_pipeline")));
    }

    /** A pipeline for merged results runs on a commit of its own. It stays the newest one until the next push has its pipeline. */
    private List<String> commits() {
        var pipeline = project.get("/merge_requests/" + pull.number()).path("head_pipeline");
        var merged = text(pipeline, "/sha");
        boolean hasTip = text(pipeline, "/ref").equals("refs/merge-requests/" + pull.number() + "/merge")
                && project.getIfPresent("/repository/commits/" + RestApi.encode(merged))
                        .stream()
                        .flatMap(commit -> commit.path("parent_ids").valueStream())
                        .anyMatch(parent -> parent.asText().equals(pull.tip()));
        return hasTip ? List.of(pull.tip(), merged) : List.of(pull.tip());
    }

    /** The failures in the pipeline that a job has triggered, and in its children. That of another project or commit is not read. */
    private List<FailedCheck> inChild(JsonNode trigger, String name) {
        var child = trigger.path("downstream_pipeline");
        long id = child.path("id").asLong();
        if (trigger.path("allow_failure").asBoolean() || pipelines.containsKey(id)
                || !child.path("project_id").equals(trigger.at("/pipeline/project_id"))
                || !child.path("sha").equals(trigger.at("/pipeline/sha"))) {
            return List.of();
        }
        var pipeline = pipeline(id);
        var failed = new ArrayList<FailedCheck>();
        pipeline.failedJobs()
                .stream()
                .filter(GitLabChecks::hasFailed)
                .forEach(job -> failed.add(check(name, job, job.path("id").asLong())));
        for (var next : pipeline.triggers()) {
            var below = inChild(next, name + " / " + text(next, "/name"));
            failed.addAll(below.isEmpty() && hasFailed(next) ? List.of(check(name, next, 0)) : below);
        }
        return failed;
    }

    private static FailedCheck check(String trigger, JsonNode job, long id) {
        return new FailedCheck(trigger + " / " + text(job, "/name"), text(job, "/failure_reason"),
                text(job, "/web_url"), id);
    }

    private Pipeline pipeline(long id) {
        if (pipelines.size() == MAX_PIPELINES && !pipelines.containsKey(id)) {
            warnings.add("Only the first " + MAX_PIPELINES + " pipelines of the commit were read.");
            return Pipeline.UNKNOWN;
        }
        return id == 0
                ? Pipeline.UNKNOWN
                : pipelines.computeIfAbsent(id, _ -> new Pipeline(list(id, "/jobs?per_page=100&scope=failed"),
                        list(id, "/bridges?per_page=100")));
    }

    private List<JsonNode> list(long pipeline, String path) {
        return project.listIfAllowed("/pipelines/" + pipeline + path, "").orElseGet(() -> {
            warnings.add(HIDDEN);
            return List.of();
        });
    }

    private static boolean hasFailed(JsonNode job) {
        return text(job, "/status").equals("failed") && !job.path("allow_failure").asBoolean();
    }

    /** A job of GitLab itself has no address in its status, so it gets that of its pipeline. */
    private String address(JsonNode status) {
        return status.hasNonNull("target_url") || !status.hasNonNull("pipeline_id")
                ? text(status, "/target_url")
                : pull.url().replaceFirst("/merge_requests/\\d+$", "/pipelines/" + status.path("pipeline_id").asLong());
    }
}
