package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.APPROVE;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.COMMENT;
import static io.claudeflow.swarm.forges.contract.Reviewers.Verdict.REQUEST_CHANGES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.Reviews.Excerpt;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.contract.Project;
import io.claudeflow.swarm.forges.contract.ReviewsContract;
import io.claudeflow.swarm.forges.contract.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of the contract that needs real git, or what a server records about reviews. The fake has neither. */
interface ServerContract {
    TestServer server();

    private HttpTestServer http() {
        return (HttpTestServer) server();
    }

    /** The lines "line FIRST" to "line LAST". */
    static String lines(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(line -> "line " + line + "\n").collect(Collectors.joining());
    }

    /** Opens a pull request that replaces the lines 10 and 11 of 30 by the lines a, b and c. */
    static Reviews.Pull openWithLines(Project project) {
        project.clone.push("main", plain("file", lines(1, 30)));
        project.clone.push(BRANCH, plain("file", lines(1, 9) + "a\nb\nc\n" + lines(12, 30)));
        project.awaitFirstPush();
        var opened = project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of()));
        return project.forge.reviews().find(opened.pullRequest().number()).orElseThrow();
    }

    /** Those of all comments, in their order. */
    static List<Excerpt> excerpts(Project project, Reviews.Pull pull) {
        var reviews = project.forge.reviews();
        var spans = reviews.unresolved(pull.number()).stream().flatMap(remark -> remark.spans().stream()).toList();
        var tip = project.forge.branches().tip(pull.branch()).orElseThrow();
        return spans.stream().map(reviews.excerpts(pull.at(tip), spans)::get).toList();
    }

    @Test
    default void theLinesOfCommentsAreFoundAfterFurtherCommits(@TempDir Path folder) {
        var project = new Project(server(), "moved", folder);
        var pull = openWithLines(project);
        server().reviewers()
                .review("moved", pull.number(), "maintainer", COMMENT, "",
                        Map.of(-11, "Keep it.", 10, "Rename it.", 12, "Why?", 25, "Outside of the diff."));
        project.clone.push(BRANCH, plain("file", lines(101, 120) + lines(1, 9) + "A\nb\nc\n" + lines(12, 30)));

        assertEquals(
                List.of(new Excerpt("line 11\n", Excerpt.Fate.UNKNOWN, 0), new Excerpt("a\n", Excerpt.Fate.CHANGED, 30),
                        new Excerpt("c\n", Excerpt.Fate.UNCHANGED, 32),
                        new Excerpt("line 24\n", Excerpt.Fate.UNCHANGED, 45)),
                excerpts(project, pull));
        project.clone.push(BRANCH, new Clone.File("file", 0, ""), plain("other", "1"));
        assertEquals(new Excerpt("c\n", Excerpt.Fate.FILE_GONE, 0), excerpts(project, pull).get(2));
    }

    @Test
    default void aRequestForChangesDoesNotComeBackWhenALaterReviewIsDismissed(@TempDir Path folder) {
        var project = new Project(server(), "dismissed", folder);
        var reviews = project.forge.reviews();
        var people = server().reviewers();
        long number = ReviewsContract.openDraft(project).number();
        people.review("dismissed", number, "maintainer", REQUEST_CHANGES, "First.", Map.of());
        people.review("dismissed", number, "maintainer", APPROVE, "", Map.of());
        http().dismissLastReview("dismissed", number);
        assertEquals(List.of(List.of(), List.of()),
                List.of(reviews.events(number, "swarm"), reviews.unresolved(number)));
    }

    @Test
    default void aSecondRequestForChangesKeepsTheWordsOfTheFirstAndItsDismissalEndsBoth(@TempDir Path folder) {
        var project = new Project(server(), "repeated", folder);
        var reviews = project.forge.reviews();
        var people = server().reviewers();
        long number = ReviewsContract.openDraft(project).number();
        people.review("repeated", number, "maintainer", REQUEST_CHANGES, "First.", Map.of());
        people.review("repeated", number, "maintainer", REQUEST_CHANGES, "Second.", Map.of());
        assertEquals(1, reviews.events(number, "swarm").size());
        var texts = Stream.concat(reviews.unresolved(number).stream().map(Reviews.Remark::text),
                reviews.comments(number).stream().map(Forge.Comment::text)).toList();
        assertTrue(texts.containsAll(List.of("First.", "Second.")), texts::toString);

        http().dismissLastReview("repeated", number);
        assertEquals(List.of(List.of(), List.of()),
                List.of(reviews.events(number, "swarm"), reviews.unresolved(number)));
    }

    @Test
    default void aRuleAgainstForcedPushesLetsTheBranchGetNewPatchesAndANewBase(@TempDir Path folder)
            throws IOException {
        var project = new Project(server(), "unforced", folder);
        var clone = project.clone;
        var branches = project.forge.branches();
        var base = clone.push("main", plain("file", "1"));
        project.awaitFirstPush();
        http().ruleForAllBranches("unforced", false);
        assertEquals(List.of(), project.forge.rules(BRANCH));
        var first = project.push(base, false, clone.changes(plain("b/new", "1")));
        assertEquals(List.of(), project.forge.rules(BRANCH));

        var changes = clone.changes(plain("b/new", "2"));
        var second = project.push(base, false, changes);
        assertEquals(List.of(second, clone.stage(plain("new", "2")), first), clone.fetch(BRANCH));
        clone.reset(base);
        var newer = clone.push("main", plain("file", "2"));
        assertFalse(branches.contains(second, newer));
        var third = project.push(newer, false, changes);
        assertEquals(List.of(third, clone.stage(plain("new", "2")), second, newer), clone.fetch(BRANCH));
        assertEquals(third, project.push(newer, false, changes));
        assertEquals(Branches.Merge.CHANGES_FILES, branches.tryMerge(third, newer));
        assertEquals(Branches.Merge.CHANGES_NOTHING, branches.tryMerge(third, clone.push("main")));
    }

    @Test
    default void aRuleThatDemandsSignaturesIsFoundWithoutAChangeOfAnyBranch(@TempDir Path folder) {
        var project = new Project(server(), "signed", folder);
        var tip = project.clone.push("main", plain("file", "1"));
        project.clone.push("swarm/old");
        project.awaitFirstPush();
        var before = project.forge.branches().tip("swarm/old");
        assertEquals(List.of(), project.forge.rules("swarm/old"));
        http().ruleForAllBranches("signed", true);

        for (var branch : List.of(BRANCH, "swarm/old")) {
            assertEquals(List.of(BranchRule.Subject.SIGNATURE),
                    project.forge.rules(branch).stream().map(BranchRule::subject).toList());
        }
        assertEquals(List.of(Optional.of(tip), before, Optional.empty()),
                Stream.of("main", "swarm/old", BRANCH).map(project.forge.branches()::tip).toList());
    }
}
