package io.claudeflow.swarm.workspace.borrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.HistoryCache;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.TemporaryRepository;
import io.claudeflow.swarm.workspace.files.Git;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
        var objects = new HistoryCache(machine.resolve("data"), Path.of("git")).objects(history);
        new TemporaryRepository(new Git(Path.of("git"), step), List.of()).create(history, objects, "", Map.of(),
                Map.of());

        assertEquals(Set.of("refs/heads/main", "refs/tags/v1"), history.refs().keySet());
        assertEquals(git(shop, "rev-parse", "HEAD"), git(step, "rev-parse", "v1"));
        var stored = git(step, "cat-file", "--batch-all-objects", "--batch-check");
        assertFalse(stored.contains(experiment), "the step has the commit of another branch");
        assertFalse(stored.contains(git(shop, "rev-parse", "stash")), "the step has the stash");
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
