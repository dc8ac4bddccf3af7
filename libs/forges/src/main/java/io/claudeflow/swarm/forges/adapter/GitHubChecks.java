package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Reviews.Checks;
import io.claudeflow.swarm.forges.Reviews.FailedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads what has failed for a commit on GitHub. Statuses and checks each need a permission that the token does not need for anything else. */
record GitHubChecks(RestApi repository, String commit) {
    private static final Set<String> FAILED = Set.of("failure", "error", "timed_out", "startup_failure");
    private static final String TIME_LIMIT = "has exceeded the maximum execution time";

    Checks failed() {
        var path = "/commits/" + RestApi.encode(commit);
        var failed = new ArrayList<FailedCheck>();
        var warnings = new ArrayList<String>();
        repository.listIfAllowed(path + "/status?per_page=100", "/statuses")
                .ifPresentOrElse(statuses -> statuses.stream()
                        .filter(status -> FAILED.contains(text(status, "/state")))
                        .forEach(status -> failed.add(new FailedCheck(text(status, "/context"),
                                text(status, "/description"), text(status, "/target_url")))),
                        () -> warnings.add(
                                "Failed commit statuses are unknown, because the token lacks the permission Commit statuses: read."));
        var runs = repository
                .listIfAllowed("/actions/runs?per_page=100&head_sha=" + RestApi.encode(commit), "/workflow_runs");
        // A fine-grained token cannot have the permission Checks, but it can read the runs of Actions.
        repository.listIfAllowed(path + "/check-runs?per_page=100", "/check_runs")
                .map(checks -> ofChecks(checks, runs.orElse(List.of())))
                .or(() -> runs.map(this::ofRuns))
                .ifPresentOrElse(failed::addAll,
                        () -> warnings.add(
                                "Failed checks are unknown, because the token has neither the permission Checks: read nor Actions: read."));
        return new Checks(List.copyOf(failed), List.copyOf(warnings));
    }

    /** A job of Actions has the id of its check. The list has only the last attempt of a run, but also the runs that newer ones have replaced. */
    private List<FailedCheck> ofChecks(List<JsonNode> checks, List<JsonNode> runs) {
        var replaced = runs.stream()
                .filter(run -> isReplaced(run, runs))
                .map(run -> run.path("check_suite_id"))
                .toList();
        return checks.stream()
                .filter(check -> !replaced.contains(check.at("/check_suite/id")))
                .flatMap(check -> {
                    boolean isJob = text(check, "/app/slug").equals("github-actions");
                    return (isJob && isCancelled(check)
                            ? timeLimit(check).stream()
                            : failures(List.of(check)).map(failed -> text(failed, "/output/title")))
                            .map(description -> check(check, description, isJob));
                })
                .toList();
    }

    /** A job beyond its {@code timeout-minutes} is cancelled. Only an annotation tells it from one that a person or another job's failure has stopped. */
    private Optional<String> timeLimit(JsonNode check) {
        return repository.listIfAllowed("/check-runs/" + check.path("id").asLong() + "/annotations?per_page=100", "")
                .stream()
                .flatMap(List::stream)
                .map(annotation -> text(annotation, "/message"))
                .filter(message -> message.contains(TIME_LIMIT))
                .findFirst();
    }

    private static boolean isCancelled(JsonNode item) {
        return text(item, "/conclusion").equals("cancelled");
    }

    /**
     * A run that could not start has no jobs. One that is still going on may have a failed job already. The annotations cannot be read here, so
     * cancelled jobs count unless another job of their run has failed.
     */
    private List<FailedCheck> ofRuns(List<JsonNode> runs) {
        return runs.stream()
                .filter(run -> text(run, "/head_sha").equals(commit) && !isReplaced(run, runs)
                        && !Set.of("success", "skipped").contains(text(run, "/conclusion")))
                .flatMap(run -> {
                    var all = repository
                            .listIfAllowed("/actions/runs/" + run.path("id").asLong() + "/jobs?per_page=100", "/jobs")
                            .orElse(List.of());
                    var failed = failures(all).toList();
                    var jobs = failed.isEmpty() ? all.stream().filter(GitHubChecks::isCancelled).toList() : failed;
                    return jobs.isEmpty()
                            ? failures(List.of(run)).map(whole -> check(whole, text(whole, "/conclusion"), false))
                            : jobs.stream().map(job -> check(job, text(job, "/conclusion"), true));
                })
                .toList();
    }

    /** A workflow runs once for each event, such as a push and a pull request. A run whose jobs were all skipped has tested nothing. */
    private static boolean isReplaced(JsonNode run, List<JsonNode> runs) {
        return runs.stream()
                .anyMatch(other -> other.path("id").asLong() > run.path("id").asLong()
                        && !text(other, "/conclusion").equals("skipped")
                        && Stream.of("workflow_id", "event").allMatch(key -> other.path(key).equals(run.path(key))));
    }

    private static Stream<JsonNode> failures(List<JsonNode> items) {
        return items.stream().filter(item -> FAILED.contains(text(item, "/conclusion")));
    }

    private static FailedCheck check(JsonNode item, String description, boolean isJob) {
        return new FailedCheck(text(item, "/name"), description, text(item, "/html_url"),
                isJob ? item.path("id").asLong() : 0);
    }
}
