package io.claudeflow.swarm.forges.contract;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.ForgeContract.awaitSeconds;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.APPROVE;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.COMMENT;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.REQUEST_CHANGES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.Reviews;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@link Reviews} promises. It is a part of {@link ForgeContract}. */
public interface ReviewsContract {
    TestServer server();

    /** The swarm opens a draft that changes the first of seven lines of a file. The clone is left at the base. */
    static Reviews.Pull openDraft(Project project) {
        var base = project.clone.push("main", plain("file", "1\n2\n3\n4\n5\n6\n7\n"));
        project.clone.push(BRANCH, plain("file", "one\n2\n3\n4\n5\n6\n7\n"));
        project.clone.reset(base);
        project.awaitFirstPush();
        var opened = project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "Größe", true, List.of()));
        return project.forge.reviews().find(opened.pullRequest().number()).orElseThrow();
    }

    @Test
    default void aLabelOnAPullRequestIsAnEventAndCanBeRemoved(@TempDir Path folder) {
        var project = new Project(server(), "labelled", folder);
        var reviews = project.forge.reviews();
        var pull = openDraft(project);
        long number = pull.number();
        assertEquals(new Reviews.Pull(number, pull.url(), Forge.PullRequest.State.OPEN, pull.title(), "Größe", "swarm",
                true, pull.opened(), List.of(),
                BRANCH, project.clone.fetch(BRANCH).getFirst(), "main", false, pull.version()), pull);
        assertTrue(pull.title().endsWith("Fix"), pull::title);
        assertFalse(project.open(server().token("maintainer")).reviews().open().getFirst().own());
        assertEquals(Optional.empty(), reviews.find(99));
        assertEquals(List.of(), reviews.events(number, "swarm"));

        awaitSeconds(1);
        server().label("labelled", number);
        var labelled = reviews.open().getFirst();
        assertTrue(labelled.hasLabel("Swarm"));
        assertNotEquals(pull.version(), labelled.version());
        var event = reviews.events(number, "Swarm").getFirst();
        assertEquals(new Reviews.Event(event.id(), Reviews.Event.Kind.LABEL, "maintainer", event.time(), false, false),
                event);
        assertTrue(event.id().matches("[a-z0-9]+"), event::id);

        reviews.comment(number, "Started");
        project.open(server().token("stranger")).reviews().comment(number, "requested changes");
        reviews.editComment(number, reviews.comments(number).getFirst().id(), "Done");
        assertEquals(List.of("swarm true Done", "stranger false requested changes"),
                reviews.comments(number)
                        .stream()
                        .map(comment -> comment.user() + " " + comment.own() + " " + comment.text())
                        .toList());
        assertFalse(reviews.isEditedSince(number, event.time()));
        server().editPullRequest("labelled", number, "other");
        assertTrue(reviews.isEditedSince(number, event.time()));

        reviews.removeLabel(number, "Swarm");
        reviews.removeLabel(number, "Swarm");
        assertEquals(List.of(), reviews.open().getFirst().labels());
        assertEquals(List.of(event), reviews.events(number, "swarm"));
        server().label("labelled", number);
        assertNotEquals(event.id(), reviews.events(number, "swarm").getFirst().id());

        server().closePullRequest("labelled", number);
        assertEquals(List.of(), reviews.open());
        assertEquals(Forge.PullRequest.State.CLOSED, reviews.find(number).orElseThrow().state());
    }

    @Test
    default void aRequestForChangesStandsUntilItsAuthorApprovesAndAThreadUntilItIsResolved(@TempDir Path folder) {
        var project = new Project(server(), "reviewed", folder);
        var reviews = project.forge.reviews();
        var people = server().reviewers();
        var pull = openDraft(project);
        long number = pull.number();

        awaitSeconds(1);
        people.review("reviewed", number, "maintainer", REQUEST_CHANGES, "Not yet.",
                Map.of(1, "Use digits.", 2, "Settled.", 3, "Why?"));
        assertNotEquals(pull.version(), reviews.open().getFirst().version());
        people.reply("reviewed", number, "stranger", "Use digits.", "I agree.");
        people.reply("reviewed", number, "stranger", "Settled.", "Thanks.");
        people.resolve("reviewed", number, "Settled.");
        people.review("reviewed", number, "maintainer", COMMENT, "One more thing.", Map.of());
        people.review("reviewed", number, "stranger", REQUEST_CHANGES, "No.", Map.of(4, "Mine."));

        var events = reviews.events(number, "swarm");
        assertEquals(List.of("CHANGES_REQUESTED maintainer", "CHANGES_REQUESTED stranger"),
                events.stream().map(event -> event.kind() + " " + event.user()).toList());
        var onLines = List.of("maintainer file:1 Use digits.", "stranger file:1 I agree.", "maintainer file:3 Why?",
                "stranger file:4 Mine.");
        assertEquals(onLines, remarksOnFiles(reviews, number));
        assertEquals(List.of("Not yet.", "One more thing.", "No."),
                Stream.concat(
                        reviews.unresolved(number)
                                .stream()
                                .filter(remark -> remark.path().isEmpty())
                                .map(Reviews.Remark::text),
                        reviews.comments(number).stream().map(Forge.Comment::text)).toList());

        people.review("reviewed", number, "maintainer", APPROVE, "", Map.of());
        assertEquals(List.of(events.getLast()), reviews.events(number, "swarm"));
        assertEquals(onLines, remarksOnFiles(reviews, number));
        assertFalse(reviews.unresolved(number).stream().anyMatch(remark -> remark.text().equals("Not yet.")));
    }

    private static List<String> remarksOnFiles(Reviews reviews, long number) {
        return reviews.unresolved(number)
                .stream()
                .filter(remark -> !remark.path().isEmpty())
                .map(remark -> remark.user() + " " + remark.path() + ":" + remark.spans().getFirst().first() + " "
                        + remark.text())
                .toList();
    }

    @Test
    default void aDraftHasItsDiffItsFailedChecksAndItsConflict(@TempDir Path folder) {
        var project = new Project(server(), "checked", folder);
        var reviews = project.forge.reviews();
        var people = server().reviewers();
        var pull = openDraft(project);
        long number = pull.number();

        var diff = reviews.diff(number, 1_000);
        assertTrue(diff.complete() && diff.text().startsWith("diff --git a/file b/file\n")
                && diff.text().contains("\n-1\n") && diff.text().contains("\n+one\n"), diff::text);
        assertEquals(diff, reviews.diff(number, diff.text().length()));
        assertEquals(new Reviews.Diff("diff --git a/file b/file\n", false), reviews.diff(number, 28));

        assertEquals(new Reviews.Checks(List.of(), List.of()), reviews.failedChecks(pull));
        people.report("checked", pull, "lint", false);
        people.report("checked", pull, "build", true);
        people.report("checked", pull, "tests", false);
        people.report("checked", pull, "lint", true);
        assertEquals(
                new Reviews.Checks(List.of(new Reviews.FailedCheck("tests", "about tests", "https://ci.invalid/tests")),
                        List.of()),
                reviews.failedChecks(pull));

        project.clone.push("main", plain("other", "1"));
        await().atMost(Duration.ofMinutes(1)).until(() -> reviews.conflict(number) == Reviews.Conflict.NO);
        project.clone.push("main", plain("file", "uno\n2\n3\n4\n5\n6\n7\n"));
        await().atMost(Duration.ofMinutes(1)).until(() -> reviews.conflict(number) == Reviews.Conflict.YES);

        assertFalse(reviews.isProtected(BRANCH));
        people.protect("checked", BRANCH);
        assertEquals(List.of(true, false, false),
                Stream.of(BRANCH, "main", "swarm/missing").map(reviews::isProtected).toList());
    }
}
