package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.adapter.MockServer.Request;
import io.claudeflow.swarm.forges.adapter.MockServer.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The jobs of GitHub Actions or of GitLab's pipelines, as an interceptor of a {@link MockServer}. */
final class MockJobs {
    private final MockServer server;
    private final List<Job> jobs = new CopyOnWriteArrayList<>();
    /** The origin to which GitHub redirects for a log. */
    String storage;

    /** A job that has failed, unless a test changes that. Its id is its place in the list, counted from 1. */
    final class Job {
        final int id = jobs.size() + 1;
        final String commit;
        /** The run of a workflow, or the pipeline. Pipelines from 100 on are children, and those from 200 on belong to another project. */
        final int run;
        final String name;
        String log;
        String event = "push";
        boolean passed;
        boolean mayFail;
        /** The annotation of a job that GitHub has cancelled; empty for any other job. */
        String cancelled = "";
        /** The pipeline that it has triggered; 0 for a job with a script. */
        int downstream;

        private Job(String commit, int run, String name) {
            this.commit = commit;
            this.run = run;
            this.name = name;
            log = "the log of job " + id;
        }
    }

    MockJobs(MockServer server) {
        this.server = server;
        storage = server.origin();
    }

    /** A job with the name of an earlier one of its run is a retry of that. */
    Job add(String commit, int run, String name) {
        jobs.add(new Job(commit, run, name));
        return jobs.getLast();
    }

    Optional<Response> answer(Request request) {
        var path = request.path();
        int id = Integer
                .parseInt("0" + path.replaceFirst(".*/(?:jobs|runs|check-runs|pipelines|storage)/(\\d+).*|.*", "$1"));
        var ofRun = latest().filter(job -> job.run == id);
        var ofCommit = latest().filter(job -> (path + request.parameter("head_sha")).contains(job.commit));
        return Optional.ofNullable(switch (path.replaceFirst(".*shop", "").replaceAll("\\p{XDigit}{40}|\\d+", "N")) {
            case "/commits/N/check-runs" -> server.page(request, "check_runs", ofCommit.map(MockJobs::onGitHub));
            case "/check-runs/N/annotations" ->
                server.page(request, Stream.of(Map.of("message", jobs.get(id - 1).cancelled)));
            case "/actions/runs" -> server.page(request, "workflow_runs", ofCommit.map(this::run).distinct());
            case "/actions/runs/N/jobs" -> server.page(request, "jobs", ofRun.map(MockJobs::onGitHub));
            case "/actions/jobs/N/logs" ->
                new Response(302, Map.of("Location", storage + "/storage/" + id + "?sig=signed"), "");
            case "/storage/N", "/jobs/N/trace" ->
                new Response(200, Map.of("Content-Type", "text/plain"), jobs.get(id - 1).log.getBytes(UTF_8));
            case "/repository/commits/N/statuses" ->
                server.page(request, ofCommit.filter(job -> job.run < 100).map(this::onGitLab));
            case "/pipelines/N/jobs" -> server.page(request,
                    ofRun.filter(
                            job -> job.downstream == 0 && !(job.passed && request.parameter("scope").equals("failed")))
                            .map(this::onGitLab));
            case "/pipelines/N/bridges" ->
                server.page(request, ofRun.filter(job -> job.downstream != 0).map(this::onGitLab));
            default -> null;
        });
    }

    private Stream<Job> latest() {
        return jobs.stream()
                .filter(job -> jobs.stream()
                        .noneMatch(later -> later.id > job.id && later.run == job.run && later.name.equals(job.name)));
    }

    /** All runs are of one workflow. */
    private Map<String, ?> run(Job job) {
        boolean passed = latest().allMatch(other -> other.run != job.run || other.passed);
        return Map.of("id", job.run, "check_suite_id", job.run + 1_000, "workflow_id", 1, "name", "CI", "event",
                job.event, "head_sha", job.commit, "conclusion", passed ? "success" : "failure");
    }

    private static Map<String, ?> onGitHub(Job job) {
        return Map.of("id", job.id, "name", job.name, "conclusion",
                job.passed ? "success" : job.cancelled.isEmpty() ? "failure" : "cancelled", "app",
                Map.of("slug", "github-actions"), "check_suite", Map.of("id", job.run + 1_000));
    }

    private Map<String, ?> onGitLab(Job job) {
        var json = new HashMap<String, Object>(Map.of("id", job.id, "name", job.name, "status",
                job.passed ? "success" : "failed", "allow_failure", job.mayFail, "pipeline_id", job.run, "pipeline",
                pipeline(job.run, job.commit)));
        if (job.downstream != 0) {
            json.put("downstream_pipeline", pipeline(job.downstream, job.commit));
        }
        return json;
    }

    private Map<String, ?> pipeline(int id, String commit) {
        boolean failed = jobs.stream().anyMatch(job -> job.run == id && !job.passed && !job.mayFail);
        return Map.of("id", id, "status", failed ? "failed" : "success", "project_id", id < 200 ? 1 : 2, "sha", commit);
    }
}
