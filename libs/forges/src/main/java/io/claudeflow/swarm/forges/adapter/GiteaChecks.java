package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.forges.Reviews.Checks;
import io.claudeflow.swarm.forges.Reviews.FailedCheck;
import io.claudeflow.swarm.forges.Reviews.Pull;
import java.util.List;
import java.util.Set;

/** Reads what has failed for the tip of a pull request on Gitea or Forgejo. */
record GiteaChecks(RestApi repository, Pull pull) {
    private static final Set<String> FAILED = Set.of("failure", "error");

    Checks failed() {
        var statuses = RestReviews
                .newestByName(repository.list("/commits/" + RestApi.encode(pull.tip()) + "/statuses?limit=50&page=1"),
                        "context")
                .filter(status -> FAILED.contains(text(status, "/status")))
                .toList();
        var jobs = statuses.isEmpty() ? List.<JsonNode>of() : failedJobs();
        return new Checks(statuses.stream().map(status -> check(status, jobs)).toList(), List.of());
    }

    /** The status of a job has the address of the job's page, without the server. It is only compared with those of the commit's jobs. */
    private FailedCheck check(JsonNode status, List<JsonNode> jobs) {
        var address = text(status, "/target_url");
        boolean own = address.startsWith("/");
        // The repository may have been renamed since.
        var page = address.replaceFirst(".*(?=/actions/runs/)", "");
        return new FailedCheck(text(status, "/context"), text(status, "/description"),
                (own ? RepositoryUrl.originOf(pull.url()) : "") + address,
                jobs.stream()
                        .filter(job -> own && text(job, "/html_url").endsWith(page))
                        .mapToLong(job -> job.path("id").asLong())
                        .findFirst()
                        .orElse(0));
    }

    /** Gitea lists runs from 1.25 on, and before 1.26 only for the owners of the repository. A job that has run out of time is cancelled. */
    private List<JsonNode> failedJobs() {
        return repository.listIfAllowed("/actions/runs?limit=50&head_sha=" + RestApi.encode(pull.tip()) + "&page=1",
                "/workflow_runs")
                .stream()
                .flatMap(List::stream)
                .filter(run -> text(run, "/head_sha").equals(pull.tip()) && !text(run, "/conclusion").equals("success"))
                .flatMap(run -> repository.listIfAllowed("/actions/runs/" + run.path("id").asLong()
                        + "/jobs?limit=50&status=failure&status=cancelled&page=1", "/jobs").stream())
                .flatMap(List::stream)
                .toList();
    }
}
