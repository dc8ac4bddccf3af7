package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.ForgeContract.assertRefused;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.adapter.MockServer.Response;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.Reviewers;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only GitLab does. */
class GitLabIT implements MockContract {
    private final MockServer server;
    private final Project project;

    GitLabIT(@TempDir Path folder) throws IOException {
        server = new MockGitLab(folder.resolve("server")).start();
        project = new Project(server, "shop", folder);
    }

    @Override
    public MockServer server() {
        return server;
    }

    @Override
    public Project project() {
        return project;
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void aBranchThatTheServerDoesNotKnowYetIsAReasonToTryAgain() {
        var proposal = new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of());
        refuseBecauseOf("source_branch");
        assertEquals(Optional.of(Duration.ZERO),
                assertThrows(ForgeException.class, () -> project.forge.open(proposal)).retryAfter());
        refuseBecauseOf("target_branch");
        assertRefused("target_branch", () -> project.forge.open(proposal));
    }

    private void refuseBecauseOf(String field) {
        server.interceptor = request -> Optional
                .of(Response.of(400, Map.of("message", Map.of(field, List.of("does not exist")))))
                .filter(_ -> request.method().equals("POST"));
    }

    @Test
    void aBotIsMarkedAndTheOwnCommentStaysWhenItIsResolved() {
        long number = ReviewsContract.openDraft(project).number();
        var reviews = project.forge.reviews();
        server.reviewers().review("shop", number, "robot", Reviewers.Verdict.REQUEST_CHANGES, "", Map.of());
        assertEquals(List.of(true), reviews.events(number, "swarm").stream().map(Reviews.Event::bot).toList());

        var notes = Stream.of(1, 2)
                .map(id -> Map.of("id", id, "author", Map.of("id", id), "body", "text", "resolved", true))
                .toList();
        server.interceptor = request -> Optional.of(Response.of(200, notes))
                .filter(_ -> request.path().endsWith("/notes"));
        assertEquals(List.of(true), reviews.comments(number).stream().map(Forge.Comment::own).toList());
    }

    @Test
    void aRuleThatLetsTheUserPassOrThatIsHiddenIsNoObstacle() {
        server.reviewers().forbid("shop", "swarm/");
        assertEquals(List.of(), project.open(server.token("maintainer")).rules(BRANCH));
        server.interceptor = request -> Optional.of(Response.error(403, "Forbidden"))
                .filter(_ -> request.path().matches(".*/(protected_branches|graphql)"));
        assertEquals(List.of(), project.forge.rules(BRANCH));
    }

    private List<String> subjects(String branch) {
        return project.forge.rules(branch)
                .stream()
                .map(rule -> (rule.subject() + " " + rule.pattern()).strip())
                .toList();
    }

    @Test
    void aRangeThatAPushHasLeftBehindFollowsItsPosition() {
        var range = Map.of("start", Map.of("type", "new", "new_line", 10), "end",
                Map.of("type", "new", "new_line", 14));
        var note = Map.of("author", Map.of("id", 2), "position",
                Map.of("new_path", "file", "head_sha", "newer", "new_line", 34, "line_range", range));
        server.interceptor = request -> Optional.of(Response.of(200, List.of(Map.of("notes", List.of(note)))))
                .filter(_ -> request.path().endsWith("/discussions"));
        long number = ReviewsContract.openDraft(project).number();

        assertEquals(List.of(new Reviews.Span("file", "newer", false, 30, 34, "")),
                project.forge.reviews().unresolved(number).getFirst().spans());
    }

    @Test
    void aDeveloperLearnsThePushRulesAndOnAnOlderServerOnlyThatForSignatures() {
        server.repository("shop").pushRule.putAll(Map.of("reject_unsigned_commits", true, "branch_name_regex", "^f",
                "author_email_regex", "", "commit_message_negative_regex", "^WIP", "commit_committer_check", true,
                "commit_committer_name_check", true));
        assertEquals(List.of("SIGNATURE", "BRANCH_NAME ^f", "MESSAGE (?m)^WIP", "AUTHOR_ADDRESS \\.invalid$",
                "AUTHOR_ADDRESS (?i)^(\\Qswarm@example.com\\E|\\Qswarm@second.example\\E|1-.*)$",
                "AUTHOR_NAME ^\\QThe swarm\\E$"), subjects(BRANCH));

        server.interceptor = request -> Optional
                .of(Response.of(200, Map.of("errors", List.of(Map.of("message", "Field doesn't exist")))))
                .filter(_ -> request.field("query").contains("memberCheck"));
        assertEquals(List.of("SIGNATURE"), subjects(BRANCH));
        assertEquals(6, project.open(server.token("maintainer")).rules(BRANCH).size());
    }
}
