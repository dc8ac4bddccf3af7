package io.claudeflow.swarm.operator.mesh.feedback;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.forges.fake.FakeServer;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FeedbackTest {
    private static final Instant ASKED = Instant.parse("2026-01-01T00:00:00Z");

    private final FakeServer server = new FakeServer();
    private final FakeRepository shop = server.add("shop");
    private final FakeRepository.PullRequest pull = shop.openPullRequest("swarm/fix", "main");

    FeedbackTest() {
        pull.title = "The title";
        pull.description = "The description.";
    }

    private Feedback.Data read() {
        var forge = server.open(shop.url, new Forge.Credentials("", server.token("swarm")));
        var reviews = forge.reviews();
        return new Feedback(reviews, new Maintainers(forge, List.of()), reviews.open().getFirst(), false).data(ASKED);
    }

    private String text() {
        return read().parameters().getOrDefault(Feedback.TEXT, "");
    }

    @Test
    void itHasOnlyTheWordsOfPeopleWhoMayPushWithTheirFilesAndLines() {
        shop.writers.add("robot");
        shop.bots.add("robot");
        for (var user : List.of("stranger", "robot", "maintainer")) {
            pull.comment(user, "In general\0.");
            pull.requestChanges(user, "Not yet.")
                    .remark(user, "cart.py", 7, "Rename it.")
                    .remark(user, "old.py", 0, "Why?");
        }
        pull.comment("swarm", "<!-- swarm-issue 1 done r1 -->\nThe swarm has added a commit.");
        pull.failedChecks.add(new Reviews.FailedCheck("lint", "2 errors\n## x", "https://ci.invalid/1"));
        pull.failedChecks.add(new Reviews.FailedCheck("test", "", ""));
        pull.diff = "+new\n";

        assertEquals(new Feedback.Data(Map.of("pull_request_diff", "+new\n", "pull_request_feedback", """
                # Pull request 1, from the branch swarm/fix into main

                ## Unresolved reviews and comments of maintainers

                A comment by maintainer:
                In general.

                A review by maintainer:
                Not yet.

                A comment by maintainer on cart.py, line 7:
                Rename it.

                A comment by maintainer on old.py:
                Why?

                ## Failed checks of CI, whose logs are not available

                - lint | 2 errors ## x | https://ci.invalid/1
                - test

                ## Title and description

                The title

                The description."""), Set.of(FeedbackWarning.LOG_ELSEWHERE)), read());
    }

    @Test
    void aReviewThatIsLeftOutBecauseItsAuthorsRightsAreUnknownGivesAWarning() {
        shop.whyWritersAreUnknown = Optional.of("a team may only read");
        assertEquals(Set.of(), read().warnings());
        pull.requestChanges("colleague", "Not yet.");
        assertFalse(text().contains("Not yet."));
        assertEquals("AUTHOR_UNKNOWN", FeedbackWarning.stored(read().warnings()));
    }

    @Test
    void theMarksAndTheOutputOfChecksInADescriptionAreLeftOut() {
        pull.description = "<!-- swarm: begin -->\n\nFixed.\n\n<details><summary>The check before the patch</summary>\n\n```text\n7 passed\n```\n\n</details>\n\nMine.";

        assertEquals("Fixed.\n\nMine.", text().replaceFirst("(?s).*The title\n\n", ""));
    }

    @Test
    void foldedOutputIsRecognisedByItsPlaceAndNotByItsHeading() {
        var folded = "<details><summary>%s</summary>\n\n```text\n$1 failed\n```\n\n</details>";
        var mine = folded.formatted("The check on my laptop");
        pull.description = "<!-- swarm: begin -->\n\nFixed.\n\n" + folded.formatted("Any words")
                + "\n\n<!-- swarm: end a-1 -->\n\n" + mine;

        assertEquals("Fixed.\n\n" + mine, text().replaceFirst("(?s).*The title\n\n", ""));
    }

    @Test
    void theTitleAndTheDescriptionOfAnOutsiderAreLeftOut() {
        pull.author = "stranger";
        assertFalse(text().matches("(?s).*The (title|description).*"), text());
        assertEquals(Set.of(FeedbackWarning.DESCRIPTION_OF_OUTSIDER), read().warnings());
    }

    @Test
    void aDescriptionThatWasEditedAfterTheRequestIsLeftOut() {
        shop.clock = () -> ASKED.minusSeconds(1);
        pull.edit("Before.");
        assertContains("Before.", text());
        shop.clock = () -> ASKED.plusSeconds(1);
        pull.edit("Afterwards.");
        assertFalse(text().contains("Afterwards."));
        assertEquals(Set.of(FeedbackWarning.DESCRIPTION_EDITED), read().warnings());
    }

    @Test
    void itIsBoundedByBytesKeepsTheNewestCommentsAndSaysWhatIsMissing() {
        var wide = "\uD83D\uDE00".repeat(10_000);
        pull.description = wide;
        pull.diff = "+日本\n".repeat(10_000);
        for (int number = 0; number < 20; number++) {
            pull.remark("maintainer", "f", 1, "number " + number + "." + wide);
            pull.failedChecks.add(new Reviews.FailedCheck("check", wide, ""));
        }

        var data = read();

        var all = String.join("", data.parameters().values());
        assertTrue(all.getBytes(UTF_8).length < 97 << 10);
        assertEquals(all, new String(all.getBytes(UTF_8), UTF_8), "no character is cut in two");
        assertContains("left out for lack of room: 18]", all);
        assertContains("number 19.", all);
        assertEquals(Set.of(FeedbackWarning.DESCRIPTION_CUT, FeedbackWarning.COMMENTS_CUT, FeedbackWarning.CHECKS_CUT,
                FeedbackWarning.DIFF_CUT, FeedbackWarning.LOG_ELSEWHERE), data.warnings());
    }

    @Test
    void theStoredWarningsKeepTheirNamesAndUnknownOnesAreSkipped() {
        var stored = "CONFLICT,DESCRIPTION_OF_OUTSIDER,DESCRIPTION_EDITED,DESCRIPTION_CUT,COMMENTS_CUT,CHECKS_CUT,DIFF_CUT,CHECKS_UNREADABLE,UNREADABLE,AUTHOR_UNKNOWN,"
                + "LOGS_OFF,LOG_ELSEWHERE,LOG_GONE,LOG_FORBIDDEN,LOG_UNAVAILABLE,LOGS_TOO_MANY,LOG_CUT";
        assertEquals(stored, FeedbackWarning.stored(EnumSet.allOf(FeedbackWarning.class)));
        var task = new SwarmTask();
        task.getMetadata().setAnnotations(Map.of("swarm.claudeflow.io/feedback-warnings", stored + ",NEWER"));
        assertEquals(List.of(FeedbackWarning.values()), FeedbackWarning.of(task));
    }

    private void remark(String text, Reviews.Span span, Reviews.Excerpt.Fate fate, int line) {
        shop.excerpts.put(span, new Reviews.Excerpt(span.text(), fate, line));
        pull.remarks.add(new Reviews.Remark("maintainer", false, "f", List.of(span), text));
    }

    @Test
    void aCommentHasThePresentNumbersOfItsLinesAndTheirTextOnceForEachThread() {
        var range = new Reviews.Span("f", "", false, 10, 11, "a\n  b\n");
        remark("Moved.", range, Reviews.Excerpt.Fate.UNCHANGED, 30);
        remark("A reply.", range, Reviews.Excerpt.Fate.UNCHANGED, 30);
        remark("Changed.", new Reviews.Span("f", "", false, 2, 2, "c\n"), Reviews.Excerpt.Fate.CHANGED, 22);
        remark("Removed.", new Reviews.Span("f", "", true, 5, 5, "d\n"), Reviews.Excerpt.Fate.UNKNOWN, 0);

        assertTrue(text().contains("""
                A comment by maintainer on f, lines 30 to 31:
                Moved.
                The code there:
                | a
                |   b

                A comment by maintainer on f, lines 30 to 31:
                A reply.

                A comment by maintainer on f, line 2 of an earlier commit (changed since, and now near line 22):
                Changed.
                The code there at the time of the comment:
                | c

                A comment by maintainer on f, line 5 of the file as it was before the pull request:
                Removed.
                The code there before the pull request:
                | d
                """), this::text);
    }

    @Test
    void longLinesTakeNoRoomFromComments() {
        for (int line = 1; line <= 20; line++) {
            remark("Comment " + line + ".", new Reviews.Span("f", "", false, line, line, "ü".repeat(9_000)),
                    Reviews.Excerpt.Fate.UNCHANGED, line);
        }

        assertTrue(text().contains("Comment 1.\n\n") && text().contains("Comment 20.\nThe code there"));
        assertTrue(text().getBytes(UTF_8).length < 49 << 10);
        assertEquals(Set.of(FeedbackWarning.COMMENTS_CUT), read().warnings());
    }
}
