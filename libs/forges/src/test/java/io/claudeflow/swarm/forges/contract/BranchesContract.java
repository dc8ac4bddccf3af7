package io.claudeflow.swarm.forges.contract;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.ForgeContract.assertRefused;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static io.claudeflow.swarm.forges.contract.Project.commit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Branches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@link Branches} promises. Its tests run as a part of {@link ForgeContract}, so that each server is started only once. */
public interface BranchesContract {
    TestServer server();

    @Test
    default void theCommitHasTheTreeThatGitMakesAlsoAfterTheBaseBranchHasMoved(@TempDir Path folder)
            throws IOException {
        var project = new Project(server(), "trees", folder);
        var clone = project.clone;
        var base = clone.push("main", plain("run", "run"), plain("old/only", "gone"), plain("turns", "file"),
                plain("a.b", "x"),
                plain("a/deep/kept", "kept"), plain("becomes/file", "x"));
        clone.push("main", plain("later", "later"));
        var binary = plain("bilder/größe 日本.bin", "\0\1\377\r\n");
        var first = clone.changes(plain("a/run", "run"), new Clone.File("b/run", 0100755, "run"),
                plain("a/old/only", "gone"),
                plain("a/turns", "file"), plain("b/turns/folder", "x"),
                plain("b/" + binary.path(), binary.content()),
                new Clone.File("b/a/link", 0120000, "../run"), plain("b/a-", "1"), plain("a/becomes/file", "x"),
                plain("b/becomes", ""));
        var second = clone.changes(plain("a/a-", "1"), plain("b/a-", "2"), plain("a/old/only", "gone"),
                plain("conversation.json", "{}"));
        var tree = clone.stage(deleted("later"), new Clone.File("run", 0100755, "run"), deleted("old/only"),
                deleted("turns"), plain("turns/folder", "x"),
                binary, new Clone.File("a/link", 0120000, "../run"), plain("a-", "2"), deleted("becomes/file"),
                plain("becomes", ""));

        assertFalse(project.forge.branches().exists(BRANCH));
        var commit = project.push(base, false, first, second);

        assertEquals(List.of(commit, tree, base), clone.fetch(BRANCH));
        assertEquals(commit, project.push(base, false, first, second));
        assertTrue(project.forge.branches().exists(BRANCH));
        assertFalse(project.forge.branches().exists("swarm/fi"));
        try (var left = Files.list(folder.resolve("scratch"))) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    default void onlyTheSwarmsOwnCommitsAreReplaced(@TempDir Path folder) throws IOException {
        var project = new Project(server(), "branches", folder);
        var clone = project.clone;
        var one = clone.changes(plain("b/new", "1"));
        var two = clone.changes(plain("b/new", "2"));
        project.push(clone.push("main", plain("file", "1")), false, one);
        var base = clone.push("main", plain("file", "2"));

        var replaced = project.push(base, false, one);
        assertEquals(base, clone.fetch(BRANCH).getLast());
        var appended = project.push(base, true, two);
        assertEquals(appended, project.push(base, true, two));
        assertEquals(replaced, clone.fetch(BRANCH).getLast());
        assertFalse(project.forge.branches().isChangedByPerson(BRANCH));

        clone.reset(appended);
        var byPerson = clone.push(BRANCH, plain("review", "x"));
        assertTrue(project.forge.branches().isChangedByPerson(BRANCH));
        assertEquals(new Branches.Pushed.ChangedByPerson(byPerson),
                project.forge.branches().push(commit(base, false, "", one)));
        assertEquals(new Branches.Pushed.ChangedByPerson(byPerson),
                project.forge.branches().push(commit(base, true, appended, one)));
        assertEquals(byPerson, clone.fetch(BRANCH).getFirst());
        assertEquals(new Branches.Pushed.Done(replaced, List.of(), List.of()),
                project.forge.branches().push(commit(base, false, byPerson, one)));

        assertEquals(new Branches.Pushed.Unchanged(),
                project.forge.branches().push(commit(base, false, "", one, clone.changes(plain("a/new", "1")))));
        assertRefused("a".repeat(40), () -> project.push("a".repeat(40), false, one));
    }

    @Test
    default void aCommitOnTheTipIsAddedOnceAndNeverReplaced(@TempDir Path folder) throws IOException {
        var project = new Project(server(), "rounds", folder);
        var clone = project.clone;
        var branches = project.forge.branches();
        var base = clone.push("main", plain("file", "1"));
        var tip = clone.push(BRANCH, plain("review", "x"));
        var commit = Project.onTip(tip, clone.changes(plain("b/new", "1")));
        var other = Project.onTip(tip, clone.changes(plain("b/new", "2")));

        var added = project.push(commit);
        assertEquals(List.of(added, clone.stage(plain("new", "1")), tip), clone.fetch(BRANCH));
        assertEquals(new Branches.Pushed.ChangedByPerson(added),
                branches.push(commit(base, false, "", clone.changes(plain("b/later", "1")))));

        clone.reset(added);
        var onTop = clone.push(BRANCH, plain("review", "y"));
        assertEquals(added, project.push(commit));
        assertEquals(new Branches.Pushed.ChangedByPerson(onTop), branches.push(other));
        assertEquals(Optional.of(onTop), branches.tip(BRANCH));
        assertEquals(List.of(Optional.of(added), Optional.empty()),
                List.of(branches.find(commit, onTop), branches.find(commit, base)));

        clone.delete(BRANCH);
        assertEquals(new Branches.Pushed.ChangedByPerson(""), branches.push(other));
    }

    private static Clone.File deleted(String path) {
        return new Clone.File(path, 0, "");
    }
}
