package io.claudeflow.swarm.workspace.borrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.HistoryCache;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.TemporaryRepository;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.Git;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task borrows of its git repository. */
class RepositoryBorrowingTest extends OnUsersMachine {
    private static String git(Path folder, String... arguments) throws IOException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("git", "-c", "user.name=Ada", "-c", "user.email=ada@example.test"),
                        Stream.of(arguments)).toList());
        builder.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        var process = builder.directory(folder.toFile()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);
        return output.strip();
    }

    private String commit() throws IOException {
        git(shop, "add", "--all");
        git(shop, "commit", "--quiet", "--message", "A change");
        return git(shop, "rev-parse", "HEAD");
    }

    @BeforeEach
    void createRepository() throws IOException {
        git(shop, "init", "--quiet", "--initial-branch", "main");
        write("web/page.txt", "");
        commit();
    }

    @Test
    void aStepGetsTheHistoryOfHeadAndTheTagsButNoOtherBranchAndNoStash() throws Exception {
        git(shop, "tag", "v1");
        git(shop, "switch", "--quiet", "--create", "experiment");
        write("idea.txt", "private");
        var experiment = commit();
        git(shop, "switch", "--quiet", "main");
        write("cart.txt", "stashed");
        git(shop, "stash", "--quiet");

        var history = list().repository().histories().getFirst();
        var step = Files.createDirectory(machine.resolve("step"));
        var objects = new HistoryCache(machine.resolve("data"), Path.of("git")).objects(history, _ -> {});
        new TemporaryRepository(new Git(Path.of("git"), step), List.of(), (_, _) -> false).create(history, objects, "",
                Map.of(),
                Map.of());

        assertEquals(Set.of("refs/heads/main", "refs/tags/v1"), history.refs().keySet());
        assertEquals(git(shop, "rev-parse", "HEAD"), git(step, "rev-parse", "v1"));
        var stored = git(step, "cat-file", "--batch-all-objects", "--batch-check");
        assertFalse(stored.contains(experiment), "the step has the commit of another branch");
        assertFalse(stored.contains(git(shop, "rev-parse", "stash")), "the step has the stash");
    }

    private Path objects() throws Exception {
        return new HistoryCache(machine.resolve("data"), Path.of("git"))
                .objects(list().repository().histories().getFirst(), _ -> {});
    }

    @Test
    void aNewCommitSharesTheEarlierPacksButAnAbandonedOneIsNotKept() throws Exception {
        var first = FileTrees.children(objects().resolve("pack")).getFirst();
        write("idea.txt", "private");
        var abandoned = commit();
        assertTrue(Files.isSameFile(first, objects().resolve("pack").resolve(FileTrees.name(first))));

        git(shop, "reset", "--quiet", "--hard", "HEAD~");
        write("other.txt", "");
        commit();
        var step = Files.createDirectory(machine.resolve("step"));
        new TemporaryRepository(new Git(Path.of("git"), step), List.of(), (_, _) -> false)
                .create(list().repository().histories().getFirst(), objects(), "", Map.of(), Map.of());

        assertEquals(git(shop, "rev-list", "--objects", "HEAD"), git(step, "rev-list", "--objects", "HEAD"));
        assertFalse(git(step, "cat-file", "--batch-all-objects", "--batch-check").contains(abandoned));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sha1", "sha256", "no history"})
    void gitShowsExactlyWhatDiffersFromTheInputs(String kind) throws Exception {
        FileTrees.remove(shop.resolve(".git"));
        git(shop, "init", "--quiet", "--object-format", kind.equals("sha256") ? kind : "sha1");
        write("a video.bin", "c".repeat(2 << 20));
        commit();
        write("untracked.bin", "u".repeat(2 << 20));
        write("cart.txt", "uncommitted");
        var inputs = new InputFiles(shop, List.of(Path.of("."))).files();
        var base = new TreeMap<>(inputs);
        base.put("cart.txt", FileVersion.of("by the step".getBytes(StandardCharsets.UTF_8)));
        var step = Files.createDirectory(machine.resolve("step"));
        var copy = new WorkingCopy(new Folder(step), base);
        Files.writeString(step.resolve("web/page.txt"), "an artifact");
        assertTrue(copy.isUntouched("a video.bin", inputs.get("a video.bin")));

        var repository = new TemporaryRepository(new Git(Path.of("git"), step), List.of(), copy::isUntouched);
        if (kind.equals("no history")) {
            repository.create(inputs);
        } else {
            repository.create(list().repository().histories().getFirst(), objects(), "", inputs, Map.of());
        }
        assertEquals("cart.txt\nweb/page.txt", git(step, "diff-files", "--name-only"));
        git(step, "fsck", "--strict");

        Files.writeString(step.resolve("untracked.bin"), "x".repeat(2 << 20));
        git(step, "checkout", "--quiet", "--", ".");
        assertEquals(-1, Files.mismatch(shop.resolve("untracked.bin"), step.resolve("untracked.bin")));
        assertEquals("uncommitted", Files.readString(step.resolve("cart.txt")));
    }

    @Test
    void theHistoryIsHiddenIfASwarmignoreNamesAFileThatItOnceHad() throws Exception {
        var prices = write("prices.secret", "");
        commit();
        Files.delete(prices);
        write(".swarmignore", "*.secret\n");
        commit();

        assertEquals(List.of(), list().repository().histories());
        assertEquals(List.of(".git/"), list().hidden().paths());

        namedPaths.add(Path.of(".git"));
        assertEquals(1, list().repository().histories().size());
        assertEquals(Map.of(), kinds(list()), "the folder .git itself has the user's settings");
    }

    @Test
    void aSubfolderGetsTheRestOfItsRepositoryWithItsDependencies() throws Exception {
        writeIgnored("node_modules/a.js", "");
        write(".env", "API_KEY=hunter2\n");

        var list = borrowIn(shop.resolve("web")).list();

        assertEquals(List.of(".gitignore", "cart.txt"), list.repository().neighbours());
        assertEquals(Map.of("home/shop/node_modules", Kind.DEPENDENCIES), kinds(list));
        assertEquals(List.of("../.env"), list.hidden().paths());
        assertEquals(new Layout(home.toString(), shop.toString(), "home/shop/web"), list.layout());
    }

    private void assertTheRestIsHiddenUntilItIsNamed() throws Exception {
        var list = borrowIn(shop.resolve("web")).list();
        assertEquals(new Borrowed.Repository(List.of(), List.of()), list.repository());
        assertEquals(List.of("../"), list.hidden().paths());

        namedPaths.add(Path.of(".."));
        assertTrue(borrowIn(shop.resolve("web")).list().repository().neighbours().contains("cart.txt"));
    }

    @Test
    void aConfinedTaskGetsTheRestOfTheRepositoryOnlyIfItIsNamed() throws Exception {
        confined = true;

        assertTheRestIsHiddenUntilItIsNamed();
    }

    @Test
    void theRestOfTheRepositoryIsHiddenIfASwarmignoreNamesOneOfItsFiles() throws Exception {
        write("prices.secret", "");
        write(".swarmignore", "*.secret\n");
        commit();

        assertTheRestIsHiddenUntilItIsNamed();
    }

    @Test
    void aSwarmignoreAtTheTopAppliesInASubfolderUnlessANearerOneOverrulesIt() throws Exception {
        write(".swarmignore", "*.secret\n/web/customers/\n");
        write("web/prices.secret", "");
        write("web/customers/list.csv", "");
        write("web/sample.secret", "");
        write("web/.swarmignore", "!sample.secret\n");
        write(".gitignore", "dist\n");
        write("web/dist/bundle.secret", "");
        commit();
        var web = shop.resolve("web");

        assertEquals(List.of("page.txt", "sample.secret"),
                new InputFiles(web, List.of(Path.of("."))).files()
                        .keySet()
                        .stream()
                        .filter(path -> !path.startsWith("."))
                        .toList());
        assertEquals(Map.of(), kinds(borrowIn(web).list()));
    }

    @Test
    void aRepositoryInTheHomeFolderIsNoProject() throws Exception {
        Files.move(shop.resolve(".git"), home.resolve(".git"));
        write("../diary.txt", "");
        git(home, "add", "--all");

        assertEquals(new Borrowed.Repository(List.of(), List.of()), list().repository());
    }
}
