package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.ForgeContract.assertRefused;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static io.claudeflow.swarm.forges.contract.Project.commit;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.contract.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for the swarm's branches that only a mock can put to the test, with the real git program behind it. */
class BranchesIT {
    private final Path folder;
    private final MockServer server;
    private final Project project;

    BranchesIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        server = new MockGitHub(folder.resolve("server")).start();
        project = new Project(server, "shop", folder);
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    @Test
    void aForksPullRequestIsIgnoredAndAMissingDraftIsAWarning() {
        project.clone.push(BRANCH, plain("file", "1"));
        server.repository("shop").addPullRequest("From a fork", "", BRANCH, "main").fromFork = true;
        server.configure("shop", "drafts", false);
        assertEquals(0, project.forge.countOpenPullRequests("swarm/"));

        var opened = project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "", true, List.of()));

        assertEquals(2, opened.pullRequest().number());
        assertTrue(opened.warnings().getFirst().contains("not a draft"));
    }

    @Test
    void changesThatDoNotFitAreRefused() throws IOException {
        var clone = project.clone;
        var base = clone.push("main", plain("file", "1"), plain("folder/file", "1"),
                new Clone.File("module", 0160000, "x"));
        for (var path : List.of(".git/config", "x/.GIT/y", "git~1/x", ".git./x", ".g\u200cit/x", "../x", "x//y",
                "x/./y")) {
            assertRefused("git forbids", () -> project.push(base, false, clone.changes(plain("b/" + path, ""))));
        }
        assertRefused("git forbids",
                () -> project.push(base, false, clone.changes(new Clone.File("b/.gitmodules", 0120000, "x"))));
        assertRefused("submodule", () -> project.push(base, false, clone.changes(plain("b/module/x", ""))));
        assertRefused("another version",
                () -> project.push(base, false, clone.changes(plain("a/file", "0"), plain("b/file", "2"))));
        assertRefused("another version", () -> project.push(base, false, clone.changes(plain("b/file", "2"))));
        assertRefused("has a folder", () -> project.push(base, false, clone.changes(plain("b/folder", ""))));
        assertRefused("is a file", () -> project.push(base, false, clone.changes(plain("b/file/x", ""))));
        assertRefused("zip file", () -> project.push(base, false, Files.writeString(folder.resolve("text"), "text")));
        assertFalse(project.forge.branches().exists(BRANCH));
    }

    @Test
    void aBranchThatMovesDuringThePushStays() throws IOException {
        var base = project.clone.push("main", plain("file", "1"));
        var changes = project.clone.changes(plain("b/new", "1"));
        var onServer = server.repository("shop").folder;
        project.push(base, false, changes);
        Programs.text(onServer, "git", "config", "receive.maxInputSize", "1");
        var other = project.clone.changes(plain("b/new", "2"));
        assertRefused("refuses the push", () -> project.push(base, false, other));
        Programs.text(onServer, "git", "config", "--unset", "receive.maxInputSize");
        server.interceptor = request -> {
            if (request.path().endsWith("/git-receive-pack")) {
                Programs.text(onServer, "git", "branch", "-f", BRANCH, base);
            }
            return Optional.empty();
        };

        assertTrue(assertThrows(ForgeException.class, () -> project.push(base, true, other)).retryAfter().isPresent());
        assertEquals(base, project.clone.fetch(BRANCH).getFirst());
    }

    @Test
    void aCommitIsTheSwarmsOnlyIfItsAuthorAndItsCommitterAre() throws IOException {
        var base = project.clone.push("main", plain("file", "1"));
        var changes = project.clone.changes(plain("b/new", "1"));
        var onServer = server.repository("shop").folder;
        var own = project.push(base, false, changes);
        assertEquals("Swarm swarm@noreply.invalid Swarm swarm@noreply.invalid 1767225600 Fix",
                Programs.text(onServer, "git", "log", "-1", "--format=%an %ae %cn %ce %ct %B", own));

        for (var field : List.of("GIT_AUTHOR_NAME", "GIT_AUTHOR_EMAIL", "GIT_COMMITTER_NAME", "GIT_COMMITTER_EMAIL")) {
            var identity = new HashMap<>(Map.of("GIT_AUTHOR_NAME", "Swarm", "GIT_AUTHOR_EMAIL", "swarm@noreply.invalid",
                    "GIT_COMMITTER_NAME", "Swarm", "GIT_COMMITTER_EMAIL", "swarm@noreply.invalid"));
            identity.put(field, "person");
            var amended = new String(Programs.run(onServer, new byte[0], identity,
                    List.of("git", "commit-tree", "-p", base, "-m", "Amended", own + "^{tree}")), UTF_8).strip();
            Programs.text(onServer, "git", "branch", "-f", BRANCH, amended);

            assertEquals(new Branches.Pushed.ChangedByPerson(amended),
                    project.forge.branches().push(commit(base, false, "", changes)), field);
        }
    }

    @Test
    void aCommitWithANamedAuthorIsTheSwarmsUntilAPersonOfThatNameAmendsIt() throws IOException {
        var clone = project.clone;
        var base = clone.push("main", plain("file", "1"));
        var onServer = server.repository("shop").folder;
        project.push(base, false, clone.changes(plain("b/new", "0")));

        var own = project
                .push(Project.byAuthor("Person <person@example.com>", base, clone.changes(plain("b/new", "1"))));

        assertEquals("Person person@example.com Person person@example.com " + base,
                Programs.text(onServer, "git", "log", "-1", "--format=%an %ae %cn %ce %P", own));
        assertFalse(project.forge.branches().isChangedByPerson(BRANCH));
        var amended = Programs.text(onServer, "git", "commit-tree", "-p", base, "-m",
                Programs.text(onServer, "git", "log", "-1", "--format=%B", own), base + "^{tree}");
        Programs.text(onServer, "git", "branch", "-f", BRANCH, amended);
        assertTrue(project.forge.branches().isChangedByPerson(BRANCH));
    }

    @Test
    void aCommitOnTheTipIsNoForcedPush() throws IOException {
        var older = project.clone.push(BRANCH, plain("file", "1"));
        var tip = project.clone.push(BRANCH, plain("file", "2"));
        var commit = Project.onTip(tip, project.clone.changes(plain("b/new", "1")));
        var onServer = server.repository("shop").folder;
        server.interceptor = request -> {
            if (request.path().endsWith("/git-receive-pack")) {
                Programs.text(onServer, "git", "branch", "-f", BRANCH, older);
            }
            return Optional.empty();
        };

        assertTrue(assertThrows(ForgeException.class, () -> project.push(commit)).retryAfter().isPresent());
        assertEquals(new Branches.Pushed.ChangedByPerson(older), project.forge.branches().push(commit));
    }

    @Test
    void aDryRunFindsAProtectedBranchAndCreatesNoBranch() throws IOException {
        project.clone.push("main", plain("file", "1"));
        var onServer = server.repository("shop").folder;
        var branches = (GitBranches) project.forge.branches();
        assertEquals(Optional.empty(), branches.dryRun(BRANCH));

        var hook = Files.writeString(Files.createDirectories(onServer.resolve("hooks")).resolve("pre-receive"),
                "#!/bin/sh\necho Not allowed to push to protected branch; exit 1\n");
        assertTrue(hook.toFile().setExecutable(true));

        assertTrue(branches.dryRun(BRANCH).orElseThrow().contains("Not allowed to push"));
        assertEquals("refs/heads/main", Programs.text(onServer, "git", "for-each-ref", "--format=%(refname)"));
    }

    @Test
    void hooksAreFoundAtTheTopAndAboveTheChangedFilesEvenIfThePatchRemovesThem() throws IOException {
        var clone = project.clone;
        var base = clone.push("main", plain(".pre-commit-config.yaml", "repos"), plain(".config/lefthook.toml", ""),
                plain("web/.husky/pre-commit", ""), plain("other/.husky/pre-commit", ""),
                plain("package.json", "{\"simple-git-hooks\": {}, \"devDependencies\": {\"husky\": \"9\"}}"),
                new Clone.File(".githooks", 0160000, "x"));

        var pushed = project.forge.branches()
                .push(Project.commit(base, false, "",
                        clone.changes(plain("b/web/src/new", "1"), plain("a/.pre-commit-config.yaml", "repos"))));

        assertEquals(
                List.of(".pre-commit-config.yaml", ".config/lefthook.toml", "web/.husky/pre-commit", "package.json"),
                ((Branches.Pushed.Done) pushed).hooks().stream().map(Branches.Hooks::file).toList());
    }

    @ParameterizedTest
    @CsvSource({".husky/pre-commit, sh -e .husky/pre-commit", ".githooks/pre-commit, ./.githooks/pre-commit",
        ".husky/commit-msg, ''"})
    void aScriptHasTheCommandThatRunsIt(String script, String command) throws IOException {
        var base = project.clone.push("main", plain(script, "npm test"));
        var pushed = project.forge.branches()
                .push(Project.commit(base, false, "", project.clone.changes(plain("b/new", "1"))));
        assertEquals(List.of(new Branches.Hooks(script, script, command)), ((Branches.Pushed.Done) pushed).hooks());
    }

    @ParameterizedTest
    @CsvSource({"aBc, CHANGES_NOTHING", "abc, CHANGES_FILES", "aXc, CONFLICTS"})
    void aTrialMergeWorksAfterTheBaseWasRewritten(String inBase, Branches.Merge expected) throws IOException {
        var clone = project.clone;
        var first = clone.push("main", lines("file", "abc"));
        var tip = project.push(clone.push("main", plain("other", "1")), false,
                clone.changes(lines("a/file", "abc"), lines("b/file", "aBc")));
        clone.reset(first);
        var rewritten = clone.push("rewritten", plain("other", "1"), plain("amended", "1"), lines("file", inBase));
        assertEquals(expected, project.forge.branches().tryMerge(tip, rewritten));
    }

    /** Each character is a line. The branch changes abcde to aBcde, and deletes another file. */
    @ParameterizedTest
    @CsvSource({"aBcde, true, CHANGES_NOTHING", "aBcdE, true, CHANGES_NOTHING", "aBcde, false, CHANGES_FILES",
        "abcdE, true, CHANGES_FILES", "aXcde, true, CONFLICTS", "'', true, CONFLICTS"})
    void aTrialMergeShowsWhetherTheBaseHasTheChangesOfABranch(String inBase, boolean deletes, Branches.Merge expected)
            throws IOException {
        var clone = project.clone;
        clone.push("main", plain("old", "1"));
        var base = clone.push("main", lines("src/file", "abcde"));
        var tip = project.push(base, false,
                clone.changes(lines("a/src/file", "abcde"), lines("b/src/file", "aBcde"), plain("a/old", "1")));
        clone.push("main", lines("src/file", inBase), lines("src/unrelated", "x"));
        var moved = clone.push("main", deletes ? lines("old", "") : plain("old", "1"));

        assertEquals(expected, project.forge.branches().tryMerge(tip, moved));
    }

    /** Without lines, it is deleted. */
    private static Clone.File lines(String path, String lines) {
        return new Clone.File(path, lines.isEmpty() ? 0 : 0100644, lines.replaceAll(".", "$0\n"));
    }
}
