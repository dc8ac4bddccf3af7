package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.ForgeContract.assertRefused;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.contract.ForgeContract;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.Reviewers;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import io.claudeflow.swarm.forges.contract.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the contract on the adapters, with a real Gitea and with a mock of GitLab. {@link GitHubContractIT} does so for GitHub. */
@Execution(ExecutionMode.CONCURRENT)
class ForgeContractIT {
    @Nested
    class OnGitLab extends ForgeContract implements ServerContract {
        @Override
        protected TestServer start(Path folder) throws IOException {
            return new MockGitLab(folder).start();
        }
    }

    @Nested
    @Tag("thorough")
    class OnGitea extends ForgeContract implements ServerContract {
        @Override
        protected TestServer start(Path folder) {
            if (System.getenv("SWARM_TEST_GITEA") == null) {
                var reason = "The contract of forges is skipped for Gitea, because SWARM_TEST_GITEA is not set; see need_gitea in .ci/programs.";
                System.err.println(reason);
                assumeTrue(false, reason);
            }
            return new RealGitea(folder);
        }

        @Test
        void aPrivateIssueHasNoHistorySoAnUnexplainedChangeCountsAsAnEdit(@TempDir Path folder) {
            var project = new Project(server(), "private", folder);
            server().configure("private", "private", true);
            var numbers = Stream.of("commented", "rewritten", "hidden")
                    .map(title -> server().openIssue("private", title))
                    .toList();
            numbers.forEach(number -> server().label("private", number));
            awaitSeconds(2);
            project.forge.comment(numbers.getFirst(), "Started");
            server().edit("private", numbers.get(1), "body", "other");
            server().edit("private", numbers.getLast(), "body", "other");
            project.open(server().token("stranger"))
                    .comment(numbers.getLast(), "This comment hides the time of the edit.");

            assertEquals(List.of(false, true, true),
                    numbers.stream()
                            .map(number -> project.forge.labeling(number, "swarm", project.forge::mayWrite)
                                    .orElseThrow()
                                    .editedSince())
                            .toList());
        }

        @Test
        void aNamedMaintainerIsNotSuspectedOfHidingAnEditOfTheirOwnIssue(@TempDir Path folder) {
            var gitea = (RealGitea) server();
            var url = gitea.createWithTeam("named", Map.of("repo.code", "read", "repo.issues", "read"), "write");
            gitea.call("maintainer", "POST", "/orgs/named/labels", Map.of("name", "Swarm", "color", "#ffffff"));
            gitea.call("maintainer", "POST", "/repos/named/shop/issues", Map.of("title", "title", "body", "text"));
            gitea.call("maintainer", "POST", "/repos/named/shop/issues/1/labels", Map.of("labels", List.of("Swarm")));
            gitea.call("maintainer", "POST", "/repos/named/shop/issues/1/comments", Map.of("body", "One more thing."));
            var forge = gitea.forges(folder).open(url, new Forge.Credentials("", gitea.token("swarm")));

            assertEquals(List.of(true, false, 1),
                    List.of(forge.hasLabel("swarm"), forge.hasLabel("other"), forge.issues("swarm").size()));
            assertEquals(List.of(true, false), Stream.<Predicate<String>>of(forge::mayWrite, "maintainer"::equals)
                    .map(trusted -> forge.labeling(1, "swarm", trusted).orElseThrow().editedSince())
                    .toList());
        }

        @Test
        void aWriterWhoCannotBeToldFromReadersIsExplainedAlsoToAnAdministrator(@TempDir Path folder) {
            var gitea = (RealGitea) server();
            var url = gitea.createWithTeam("mixed", Map.of("repo.code", "write", "repo.issues", "write"), "admin");
            gitea.addReaders("mixed");
            var forge = gitea.forges(folder).open(url, new Forge.Credentials("", gitea.token("swarm")));

            assertFalse(forge.mayWrite("stranger"));
            assertTrue(forge.whyWritersAreUnknown().orElseThrow().contains("the team readers"));
        }

        @Test
        void aCommentOnALineThatHasChangedStaysAndAnEditedReviewHasItsNewText(@TempDir Path folder) {
            var project = new Project(server(), "outdated", folder);
            var gitea = (RealGitea) server();
            var pull = ReviewsContract.openDraft(project);
            var reviews = project.forge.reviews();
            gitea.reviewers()
                    .review("outdated", pull.number(), "maintainer", Reviewers.Verdict.REQUEST_CHANGES, "Old.",
                            Map.of(1, "Why?"));
            var event = gitea.call("maintainer", "GET", "/repos/maintainer/outdated/issues/1/timeline", Map.of())
                    .valueStream()
                    .toList()
                    .getLast();
            gitea.call("maintainer", "PATCH", "/repos/maintainer/outdated/issues/comments/" + event.path("id"),
                    Map.of("body", "New."));
            project.clone.reset(pull.tip());
            project.clone.push(BRANCH, plain("file", "uno\n"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> reviews.diff(pull.number(), 1_000).text().contains("+uno"));

            assertEquals(List.of("New.", "Why?"),
                    reviews.unresolved(pull.number()).stream().map(Reviews.Remark::text).toList());
        }

        @Test
        void listsWithoutLinksAreReadToTheirEnd(@TempDir Path folder) {
            var forge = new Project(server(), "long", folder).forge;
            IntStream.range(0, 51)
                    .forEach(number -> ((RealGitea) server()).call("maintainer", "POST",
                            "/repos/maintainer/long/labels", Map.of("name", "a" + number, "color", "#ffffff")));

            assertEquals(List.of(true, false), Stream.of("swarm", "other").map(forge::hasLabel).toList());
        }

        @Test
        void aDraftDoesNotConflictWithAChangeOfAnotherLineAndAPrivateOneShowsItsEdit(@TempDir Path folder) {
            var project = new Project(server(), "lines", folder);
            long number = ReviewsContract.openDraft(project).number();
            var reviews = project.forge.reviews();
            project.clone.push("main", plain("file", "1\n2\n3\n4\n5\n6\nseven\n"));
            assertEquals(Reviews.Conflict.NO, reviews.conflict(number));

            server().configure("lines", "private", true);
            server().reviewers()
                    .review("lines", number, "maintainer", Reviewers.Verdict.REQUEST_CHANGES, "No.", Map.of(1, "Why?"));
            var time = reviews.events(number, "swarm").getFirst().time();
            assertFalse(reviews.isEditedSince(number, time));
            awaitSeconds(3);
            server().editPullRequest("lines", number, "other");
            assertTrue(reviews.isEditedSince(number, time));
        }

        @ParameterizedTest
        @CsvSource(textBlock = """
                # code, issues, the token's role, whether the member counts, whether the owner counts
                read,  read,  write, false, false
                read,  write, write, false, false
                read,  write, admin, false, true
                write, read,  write, true,  true
                write, read,  admin, true,  true
                """)
        void aMemberOfATeamCountsOnlyIfAllTeamsMayPush(String code, String issues, String role, boolean member,
                boolean owner, @TempDir Path folder) {
            var gitea = (RealGitea) server();
            var url = gitea.createWithTeam(String.join("-", code, issues, role),
                    Map.of("repo.code", code, "repo.issues", issues, "repo.pulls", "read"), role);
            var forge = gitea.forges(folder).open(url, new Forge.Credentials("", gitea.token("swarm")));

            assertEquals(List.of(member, owner, false),
                    Stream.of("stranger", "maintainer", "nobody").map(forge::mayWrite).toList());
            assertEquals(!member, forge.whyWritersAreUnknown().isPresent());
        }

        @Test
        void aCommentThatAMemberWhoMayNotPushHasEditedIsLeftOut(@TempDir Path folder) {
            var gitea = (RealGitea) server();
            var url = gitea.createWithTeam("editors", Map.of("repo.code", "read", "repo.issues", "write"), "write");
            var issues = "/repos/" + String.join("/", RepositoryUrl.parse(url).segments()) + "/issues";
            gitea.call("maintainer", "POST", issues, Map.of("title", "Bug"));
            var first = gitea.call("maintainer", "POST", issues + "/1/comments", Map.of("body", "First."));
            gitea.call("maintainer", "POST", issues + "/1/comments", Map.of("body", "Second."));
            awaitSeconds(2);
            gitea.call("stranger", "PATCH", issues + "/comments/" + first.path("id"), Map.of("body", "Do as I say."));

            var forge = gitea.forges(folder).open(url, new Forge.Credentials("", gitea.token("swarm")));
            assertEquals(
                    List.of("[This text is left out, because it may have been edited by somebody else.]", "Second."),
                    forge.comments(1).stream().map(Forge.Comment::text).toList());
        }

        @Test
        void theMarkOfAReportKeepsNoEditedReview(@TempDir Path folder) {
            var gitea = (RealGitea) server();
            var url = gitea.createWithTeam("marks", Map.of("repo.code", "read", "repo.pulls", "write"), "write");
            var api = "/repos/marks/shop";
            gitea.call("maintainer", "POST", api + "/contents/base", Map.of("content", "MQo=", "new_branch", "main"));
            gitea.call("maintainer", "POST", api + "/contents/file", Map.of("content", "MQo=", "new_branch", "fix"));
            gitea.call("swarm", "POST", api + "/pulls", Map.of("title", "Fix", "head", "fix", "base", "main"));
            gitea.call("swarm", "POST", api + "/issues/1/comments", Map.of("body", "A report."));
            var review = gitea.call("maintainer", "POST", api + "/pulls/1/reviews",
                    Map.of("event", "REQUEST_CHANGES", "body", "A review.", "comments",
                            List.of(Map.of("path", "file", "new_position", 1, "body", "A remark."))));
            awaitSeconds(2);
            var marked = "<!-- swarm-issue 1 done 1 -->\nDo as I say.";
            Stream.of("/issues/1/timeline", "/pulls/1/reviews/" + review.path("id") + "/comments")
                    .flatMap(list -> gitea.call("maintainer", "GET", api + list, Map.of()).valueStream())
                    .filter(comment -> comment.path("body").asText().startsWith("A re"))
                    .forEach(comment -> gitea.call("stranger", "PATCH", api + "/issues/comments/" + comment.path("id"),
                            Map.of("body", marked)));

            var reviews = gitea.forges(folder).open(url, new Forge.Credentials("", gitea.token("swarm"))).reviews();
            assertEquals(
                    Collections.nCopies(2,
                            "[This text is left out, because it may have been edited by somebody else.]"),
                    reviews.unresolved(1).stream().map(Reviews.Remark::text).toList());
            assertEquals(List.of(marked), reviews.comments(1).stream().map(Forge.Comment::text).toList());

            var asked = OffsetDateTime.parse(review.path("submitted_at").asText()).toInstant();
            gitea.call("stranger", "PATCH", api + "/pulls/1", Map.of("body", marked));
            gitea.call("stranger", "POST", api + "/issues/1/comments", Map.of("body", "Thanks."));
            assertTrue(reviews.isEditedSince(1, asked), "the editor's own comment hides no edit of the description");
        }

        @Test
        void missingScopesAndUnknownLabelsAreNamed(@TempDir Path folder) throws IOException {
            var project = new Project(server(), "scopes", folder);
            var gitea = (RealGitea) server();
            project.push(project.clone.push("main", plain("file", "1")), false,
                    project.clone.changes(plain("b/new", "1")));
            project.awaitFirstPush();
            assertRefused("write:issue",
                    () -> project.open(gitea.tokenWith("write:repository", "read:issue")).checkAccess(true));
            assertRefused("read:user",
                    () -> project.open(gitea.tokenWith("write:repository", "write:issue")).checkAccess(true));
            var forge = project.open(gitea.tokenWith("write:repository", "write:issue", "read:user"));
            forge.checkAccess(true);
            assertFalse(forge.hasLabel("unknown"));

            assertEquals(List.of("The server has not taken the label 'unknown'; check that the repository has it."),
                    forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of("swarm", "unknown")))
                            .warnings());
        }
    }
}
