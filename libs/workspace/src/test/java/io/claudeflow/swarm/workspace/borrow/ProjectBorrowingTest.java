package io.claudeflow.swarm.workspace.borrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.environment.Borrowed.Item;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task borrows of the files that its project ignores. */
class ProjectBorrowingTest extends OnUsersMachine {
    @Test
    void whatToolsHaveWrittenIsBorrowedAndOtherIgnoredFilesAreHidden() throws Exception {
        writeIgnored("node_modules/left-pad/index.js", "");
        writeIgnored("dist/app.js", "");
        writeIgnored("package-lock.json", "");
        writeIgnored("customers/list.csv", "");
        writeIgnored("notes.txt", "");
        writeIgnored("__pycache__/cart.pyc", "");

        var list = list();

        assertEquals(Map.of("home/shop/node_modules", Kind.DEPENDENCIES, "home/shop/dist", Kind.BUILD_OUTPUT,
                "home/shop/package-lock.json", Kind.COPY), kinds(list));
        assertEquals(List.of("customers/", "notes.txt"), list.hidden().paths());
        assertEquals(new Layout(home.toString(), shop.toString(), "home/shop"), list.layout());
    }

    @ParameterizedTest
    @ValueSource(strings = {".env", ".env.local", ".env.lock", ".env.gen.sh", "prod.env", ".envrc", ".npmrc", ".netrc",
        ".dev.vars"})
    void aFileWithCredentialsIsHidden(String name) throws Exception {
        writeIgnored(name, "API_KEY=hunter2\n");

        var list = list();

        assertEquals(Map.of(), kinds(list));
        assertEquals(List.of(name), list.hidden().paths());
        assertFalse(Json.write(list).contains("hunter2"), "the stored list has the value");
    }

    @Test
    void anEnvFileIsNeitherUploadedNorBorrowedEvenIfNoRuleIgnoresIt() throws Exception {
        write(".env", "DATABASE_URL=db://host\n");

        assertEquals(Set.of("cart.txt"), new InputFiles(shop, List.of(Path.of("."))).files().keySet());
        assertEquals(Map.of(), kinds(list()));
        assertEquals(Map.of("DATABASE_URL", "--borrow-path .env"), list().hidden().variables());
    }

    @Test
    void aNamedFileIsBorrowedEvenWithASetUpAndItsSecretsAreMasked() throws Exception {
        writeIgnored(".env", "API_KEY=hunter2\nPORT=8080\n");
        namedPaths.add(Path.of(".env"));

        var list = list();

        assertEquals(List.of("home/shop/.env"), places(list.project()));
        assertEquals(Map.of("API_KEY", "hunter2"), list.named().secrets());
        assertEquals(List.of(), list.hidden().paths());
    }

    @Test
    void aNamedFileWithOneLongWordIsMaskedAsAToken() throws Exception {
        writeIgnored("access", "abcdefghijklmnopqrstuvwxyz");
        namedPaths.add(Path.of("access"));

        assertEquals(Map.of("access", "abcdefghijklmnopqrstuvwxyz"), list().named().secrets());
    }

    @Test
    void aNamedFolderWithSourcesAddsItsIgnoredFilesButNotItsCredentials() throws Exception {
        write(".gitignore", "*.csv\n");
        write("tests/test_cart.txt", "");
        write("tests/rows.csv", "");
        write("tests/.env", "API_KEY=hunter2\n");
        namedPaths.add(Path.of("tests"));

        assertEquals(Map.of("home/shop/tests/rows.csv", Kind.DEPENDENCIES), kinds(list()));
        assertEquals(List.of("tests/.env"), list().hidden().paths());
    }

    @Test
    void theSummarySaysWhatIsBorrowedAndWhatIsHidden() throws Exception {
        writeIgnored("node_modules/a.js", "");
        writeIgnored("customers/list.csv", "");
        writeIgnored("notes.txt", "");
        namedPaths.add(Path.of("customers"));

        assertEquals(List.of("borrowed: customers, node_modules, the programs on your PATH; --no-borrow turns that off",
                "hidden: notes.txt, the rest of your home folder, your other variables; --borrow-path PATH and --env NAME add them"),
                borrowIn(shop).summary(false));
        assertFalse(borrowIn(shop).summary(true).getFirst().contains("node_modules"),
                "a set-up replaces the dependencies");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~                   | it would show your home folder
            /                   | it would show your home folder
            /tmp                | it would show your home folder
            ../../data/borrowed | the swarm's data
            missing             | there is no such file or folder
            """)
    void someNamedPathsAreRefused(String path, String reason) throws IOException {
        Files.createDirectories(machine.resolve("data/borrowed"));
        namedPaths.add(Path.of(path));

        var message = String.valueOf(assertThrows(SwarmException.class, this::list).getMessage());

        assertTrue(message.contains(reason), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node_modules", "dist", "package-lock.json"})
    void aLinkDoesNotMakeAPrivateFolderOrFileLookLikeThatOfATool(String name) throws Exception {
        var letter = write("../private/letter.txt", "");
        write(".gitignore", name);
        Files.createSymbolicLink(shop.resolve(name), name.contains(".") ? letter : letter.resolveSibling(""));

        assertEquals(Map.of(), kinds(list()));
    }

    @Test
    void aLinkToOtherDependenciesIsFollowedUnlessTheTaskIsConfined() throws Exception {
        write("../other/node_modules/a.js", "");
        write(".gitignore", "node_modules");
        Files.createSymbolicLink(shop.resolve("node_modules"), home.resolve("other/node_modules"));

        assertEquals(List.of(new Item(Kind.DEPENDENCIES, home + "/other/node_modules", "home/shop/node_modules")),
                list().dependencies().items());
        confined = true;
        assertEquals(Map.of(), kinds(list()));
    }

    @Test
    void buildOutputIsHiddenIfASwarmignoreNamesAFileInIt() throws Exception {
        writeIgnored("dist/prices.secret", "");
        write(".swarmignore", "*.secret\n");

        assertEquals(Map.of(), kinds(list()));
        assertEquals(List.of("dist/"), list().hidden().paths());
    }

    @Test
    void aBuildFolderThatIgnoresItsOwnContentIsBorrowedAsAWhole() throws Exception {
        write("build/.gitignore", "*\n!.gitignore\n");
        write("build/program", "");

        assertEquals(Map.of("home/shop/build", Kind.BUILD_OUTPUT), kinds(list()));
    }

    @Test
    void theHomeFolderAsAnInputIsNoProject() throws Exception {
        writeIgnored("node_modules/a.js", "");

        var list = borrowIn(home).list();

        assertEquals(Map.of(), kinds(list));
        assertNull(list.layout().root());
    }
}
