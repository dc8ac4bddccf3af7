package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.adapter.MockServer.Response;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The failed jobs of a commit and their logs, on the mocks of GitHub and GitLab. {@code ReviewScenarios} reads those of a real Gitea. */
class JobLogsIT {
    private static final String OTHER_COMMIT = "a".repeat(40);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** A pull request on a server that has jobs. */
    abstract static class Fixture {
        final MockServer server;
        final MockJobs jobs;
        final Reviews reviews;
        final Reviews.Pull pull;
        /** The paths of the requests that had a token. */
        final List<String> withToken = new CopyOnWriteArrayList<>();

        Fixture(MockServer mock, Path folder) {
            server = mock.start();
            jobs = new MockJobs(server);
            var project = new Project(server, "shop", folder);
            pull = ReviewsContract.openDraft(project);
            reviews = project.forge.reviews();
            answer(Map.of());
        }

        @AfterEach
        void stop() {
            server.stop();
        }

        /** The server gives these answers for the paths that end like their keys. */
        final void answer(Map<String, Response> special) {
            server.interceptor = request -> {
                if (!request.user().isEmpty()) {
                    withToken.add(request.path());
                }
                return special.entrySet()
                        .stream()
                        .filter(entry -> request.path().endsWith(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .or(() -> jobs.answer(request));
            };
        }

        JobLog log(long job) {
            return reviews.log(job, 4_096, TIMEOUT);
        }

        /** The name and the log of each failed check. */
        List<String> failed() {
            var checks = reviews.failedChecks(pull);
            assertEquals(List.of(), checks.warnings());
            return checks.failed()
                    .stream()
                    .map(check -> check.name()
                            + (check.job() == 0 ? "" : ": " + ((JobLog.Text) log(check.job())).text()))
                    .toList();
        }
    }

    @Nested
    class GitHub extends Fixture {
        GitHub(@TempDir Path folder) throws IOException {
            super(new MockGitHub(folder.resolve("server")), folder);
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void onlyTheLastAttemptOfTheNewestRunsOfTheTipIsRead(boolean mayReadChecks) {
            answer(mayReadChecks ? Map.of() : Map.of("/check-runs", Response.error(403, "Resource not accessible")));
            server.reviewers().report("shop", pull, "external", false);
            jobs.add(OTHER_COMMIT, 1, "older");
            jobs.add(pull.tip(), 2, "replaced");
            jobs.add(pull.tip(), 3, "flaky");
            jobs.add(pull.tip(), 3, "flaky").passed = true;
            jobs.add(pull.tip(), 3, "lint");
            jobs.add(pull.tip(), 3, "lint").log = "refused: " + server.token("swarm");
            var otherEvent = jobs.add(pull.tip(), 4, "lint");
            otherEvent.event = "pull_request";
            otherEvent.passed = true;

            assertEquals(List.of("external", "lint: refused: ***"), failed());
            assertFalse(withToken.contains("/storage/6"), "also a redirect within the server gets no token");
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void aJobBeyondItsTimeLimitHasFailedButNotOneThatAnotherFailureHasStopped(boolean mayReadChecks) {
            answer(mayReadChecks ? Map.of() : Map.of("/check-runs", Response.error(403, "Resource not accessible")));
            jobs.add(pull.tip(), 1, "slow").cancelled = "The job has exceeded the maximum execution time of 20m0s";
            jobs.add(pull.tip(), 2, "linux").event = "pull_request";
            var stopped = jobs.add(pull.tip(), 2, "macos");
            stopped.event = "pull_request";
            stopped.cancelled = "The operation was canceled.";

            assertEquals(List.of("slow: the log of job 1", "linux: the log of job 2"), failed());
        }

        @Test
        void aLogThatCannotBeHadSaysWhyAndOnlyARateLimitStopsTheCaller() {
            jobs.add(pull.tip(), 1, "lint");
            var login = new Response(200, Map.of("Content-Type", "text/html"), "Sign in");
            Map.of(Map.of("/logs", Response.error(410, "Gone")), JobLog.Missing.GONE,
                    Map.of("/storage/1", Response.error(404, "BlobNotFound")), JobLog.Missing.GONE,
                    Map.of("/logs", Response.error(403, "Resource not accessible")), JobLog.Missing.FORBIDDEN,
                    Map.of("/logs", Response.error(500, "")), JobLog.Missing.UNAVAILABLE,
                    Map.of("/storage/1", Response.error(429, "Busy")), JobLog.Missing.UNAVAILABLE,
                    Map.of("/storage/1", login), JobLog.Missing.UNAVAILABLE,
                    Map.of("/storage/1", redirect("/storage/1")), JobLog.Missing.UNAVAILABLE,
                    Map.of("/logs", redirect("/a b")), JobLog.Missing.UNAVAILABLE).forEach((special, missing) -> {
                        answer(special);
                        assertEquals(missing, log(1), special::toString);
                    });

            answer(Map.of("/logs", Response.error(403, "API rate limit exceeded")));
            assertTrue(assertThrows(ForgeException.class, () -> log(1)).retryAfter().isPresent());
        }

        @Test
        void aRepositoryThatWasRenamedIsAskedAtItsNewAddress() {
            jobs.add(pull.tip(), 1, "lint");
            answer(Map.of("/maintainer/shop", redirect("/new/shop"), "/new/shop", Response.of(200, Map.of())));
            assertEquals(new JobLog.Text("the log of job 1", true), log(1));
            assertTrue(withToken.contains("/new/shop/actions/jobs/1/logs"));
        }

        @Test
        void anotherServerGetsNoTokenAndALogWithoutAnEndIsGivenUp() throws IOException {
            var headers = new CopyOnWriteArrayList<String>();
            assertEquals(JobLog.Missing.UNAVAILABLE, fromStorage(Duration.ofSeconds(1), exchange -> {
                headers.add(exchange.getRequestHeaders().entrySet().toString());
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().flush();
            }));
            assertFalse(headers.toString().matches("(?i).*(authorization|secret).*"), headers::toString);
        }

        @Tag("thorough")
        @ParameterizedTest
        @ValueSource(ints = {100, 1_000})
        void aHugeLogIsReadAsAStream(int megabytes) throws IOException {
            var megabyte = "2026-01-01T00:00:00.0000000Z Removing one more file\n".repeat(20_000).getBytes(UTF_8);
            var log = fromStorage(TIMEOUT, exchange -> {
                exchange.sendResponseHeaders(200, 0);
                try (var body = exchange.getResponseBody()) {
                    for (int count = 0; count < megabytes; count++) {
                        body.write(count == 9 ? "the cause\n##[error]Process completed\n".getBytes(UTF_8) : megabyte);
                    }
                }
            });
            assertTrue(log instanceof JobLog.Text(var text, _) && text.contains("the cause"), log::toString);
        }

        private JobLog fromStorage(Duration timeout, HttpHandler handler) throws IOException {
            var storage = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/",
                    handler);
            storage.start();
            try {
                jobs.storage = "http://127.0.0.1:" + storage.getAddress().getPort();
                return reviews.log(1, 4_096, timeout);
            } finally {
                storage.stop(0);
            }
        }
    }

    @Nested
    class GitLab extends Fixture {
        GitLab(@TempDir Path folder) throws IOException {
            super(new MockGitLab(folder.resolve("server")), folder);
        }

        private MockJobs.Job trigger(int pipeline, String name, int downstream) {
            var job = jobs.add(pull.tip(), pipeline, name);
            job.downstream = downstream;
            return job;
        }

        @Test
        void theJobsOfChildPipelinesCountAlsoIfTheirTriggerHasPassed() {
            jobs.add(pull.tip(), 1, "lint");
            trigger(1, "waits", 100);
            jobs.add(pull.tip(), 100, "test");
            jobs.add(pull.tip(), 100, "test");
            jobs.add(pull.tip(), 100, "optional").mayFail = true;
            trigger(1, "passes", 101).passed = true;
            trigger(101, "deeper", 102).passed = true;
            jobs.add(pull.tip(), 102, "build");
            trigger(1, "tolerated", 103).mayFail = true;
            jobs.add(pull.tip(), 103, "test");
            trigger(1, "foreign", 200);
            jobs.add(pull.tip(), 200, "deploy");
            trigger(1, "invalid", 104);

            assertEquals(List.of("foreign", "invalid", "lint: the log of job 1",
                    "passes / deeper / build: the log of job 8", "waits / test: the log of job 4"), failed());
        }

        @ParameterizedTest
        @ValueSource(ints = {5, 50, 60})
        void theFailedOneOfManyPipelinesIsReadAlsoIfNotAllAre(int pipelines) {
            for (int child = 1; child < pipelines; child++) {
                trigger(1, "service-" + (100 + child), 100 + child).passed = true;
            }
            jobs.add(pull.tip(), 99 + pipelines, "test");

            var checks = reviews.failedChecks(pull);

            assertEquals(List.of((long) pipelines), checks.failed().stream().map(Reviews.FailedCheck::job).toList());
            assertEquals(pipelines > 50 ? 1 : 0, checks.warnings().size());
        }

        @Test
        void aPipelineForMergedResultsCountsOnlyIfItHasTheTip() {
            jobs.add(OTHER_COMMIT, 1, "lint");
            var request = Response.of(200,
                    Map.of("head_pipeline", Map.of("ref", "refs/merge-requests/1/merge", "sha", OTHER_COMMIT)));
            Map.of(pull.tip(), List.of("lint: the log of job 1"), "b".repeat(40), List.of()).forEach((parent, all) -> {
                answer(Map.of("/merge_requests/1", request, OTHER_COMMIT,
                        Response.of(200, Map.of("parent_ids", List.of("c".repeat(40), parent)))));
                assertEquals(all, failed());
            });
        }

        @Test
        void anErasedLogIsGoneAndHiddenJobsGiveAWarning() {
            jobs.add(pull.tip(), 1, "lint").log = "";
            assertEquals(JobLog.Missing.GONE, log(1));
            answer(Map.of("/bridges", Response.error(403, "Forbidden")));
            assertEquals(Optional.of(true),
                    reviews.failedChecks(pull).warnings().stream().findFirst().map(text -> text.contains("hidden")));
        }
    }

    private static Response redirect(String location) {
        return new Response(302, Map.of("Location", location), "");
    }

    @Test
    void aRedirectToAnotherHostNeedsHttps() {
        var plain = URI.create("http://git.invalid/log");
        assertTrue(LogDownload.mayFollow(plain, URI.create("https://storage.invalid/1")));
        assertTrue(LogDownload.mayFollow(plain, URI.create("http://git.invalid:9000/1")));
        assertFalse(LogDownload.mayFollow(plain, URI.create("http://storage.invalid/1")));
        assertFalse(LogDownload.mayFollow(URI.create("https://git.invalid/log"), plain));
    }
}
