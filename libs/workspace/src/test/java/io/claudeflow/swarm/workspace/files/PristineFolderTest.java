package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(booleans = {false, true})
class PristineFolderTest {
    private static final FileTime TIME = FileTime.fromMillis(1_000_000);

    private final boolean watched;
    private final NavigableMap<String, FileVersion> base = new TreeMap<>(Map.of(".gitignore", text("*.log\n"), "a",
            text("1"), "in/b", text("2"), "in/deep/c", text("3"), "in.txt", text("4"), "kept.log", text("5")));
    @TempDir
    Path root;
    @TempDir
    Path outside;
    private Folder work;
    private PristineFolder pristine;

    PristineFolderTest(boolean watched) {
        this.watched = watched;
    }

    @BeforeEach
    void fill() throws IOException {
        work = new Folder(Files.createDirectory(root.resolve("work")));
        work.fill(base, new FileTimes(Map.of(), Set.of()));
        Files.createDirectory(root.resolve("home"));
        pristine = new PristineFolder(new Folder(root), watched ? 0 : Integer.MAX_VALUE);
        assumeTrue(pristine.isWatched() == watched, "this system cannot watch the folder");
    }

    @AfterEach
    void close() {
        pristine.close();
    }

    /** Each script runs twice, because what was restored has to be watched again. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cat a in/b                                            |
            printf 9 > a                                          | a
            cp -p a ../was; printf 9 > a; touch -r ../was a       | a
            touch a in . ..                                       |
            chmod +x in/b                                         | in/b
            chmod 700 in                                          |
            mv in/b in/d                                          | in/b in/d
            rm -r in                                              | in/b in/deep/c
            rm -r in/deep; mkdir in/deep; echo > in/deep/e        | in/deep/c in/deep/e
            mv in ../away; echo > ../away/e; mv ../away in        | in/e
            rm a; mkdir a; echo > a/e                             | a a/e
            mv in/deep "$0/deep$$"; ln -s "$0/deep$$" in/deep     | in/deep in/deep/c
            ln in/b "$0/b$$"; echo >> "$0/b$$"                    | in/b
            mkdir -p new/x; echo > new/x/e; echo > new/x/e.log    | new/x/e
            echo > in/e.log; echo >> kept.log                     | kept.log
            rm .gitignore; echo > in/e.log                        | .gitignore in/e.log
            mkdir .git empty; echo > .git/HEAD; mkfifo pipe       |
            echo > ../home/e; echo > ../result                    |
            rmdir ../home                                         |
            cd ..; cp -R work copy; rm -r work; mv copy work; rm work/a | a
            """)
    void theChangesOfAScriptAreFoundAndUndone(String script, String changed) throws Exception {
        var before = listing(root);
        for (int round = 0; round < 2; round++) {
            run(script);
            var left = listing(outside);

            assertEquals(changed == null ? "" : changed, changes());
            assertTrue(restore());
            assertEquals(before, listing(root));
            assertEquals(left, listing(outside));
        }
        assertEquals("", changes());
    }

    @Test
    void aWriteThroughAMappingIsFound() throws IOException {
        try (var arena = Arena.ofConfined();
                var file = FileChannel.open(work.resolve("a"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena);
            mapped.fill((byte) '9').force();
        }

        assertEquals("a", changes());
    }

    @Test
    void aFileWhoseNameIsNotUtf8IsReportedAndRemoved() throws Exception {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "other systems refuse such a name");
        var before = listing(root);
        run("echo > in/$'\\xff'");

        assertThrows(IOException.class, this::changes);
        assertTrue(restore());
        assertEquals(before, listing(root));
    }

    @Test
    void aLentFileAndItsFoldersAreThereForOneScript() throws Exception {
        for (var path : List.of("x/y/1", "x/y/2", "x/3", "in/z/4", "x", "x/5")) {
            base.put(path, text("own"));
            pristine.lend("work/" + path, text("own"), TIME);
            var expected = new Folder(Files.createTempDirectory(outside, ""));
            expected.fill(base, new FileTimes(Map.of(), Set.of()));
            assertEquals(listing(expected.root()).keySet(), listing(work.root()).keySet());
            run(path.endsWith("2") ? "rm -r x" : path.endsWith("3") ? "echo >> x/3" : ":");

            assertEquals(path.endsWith("2") || path.endsWith("3") ? path : "", changes());
            assertTrue(restore());
            base.remove(path);
        }
    }

    /** They are more than inotify's queue has room for by default. */
    @Test
    void aChangeIsFoundAmongThousandsOfNewFiles() throws Exception {
        var first = Files.createFile(outside.resolve("first"));
        for (int number = 0; number < 17_000; number++) {
            Files.createLink(root.resolve("home/" + number), first);
        }
        Files.writeString(work.resolve("a"), "9");

        assertEquals("a", changes());
        assertTrue(!restore() || listing(root.resolve("home")).isEmpty());
    }

    @Test
    void aFolderThatIsItselfChangedIsNotUsedAgain() throws Exception {
        run("chmod 711 ..; rm a");

        assertEquals("a", changes());
        assertFalse(restore());
    }

    private void run(String script) throws Exception {
        assertEquals(0, new ProcessBuilder("bash", "-ec", script, outside.toString()).directory(work.root().toFile())
                .start()
                .waitFor());
    }

    private String changes() throws IOException {
        return String.join(" ", pristine.workingCopy("work", work, base).changesWithout(Set.of()).paths());
    }

    private boolean restore() throws IOException {
        return pristine.restore(path -> base.get(path.substring("work/".length())));
    }

    private static Map<Path, String> listing(Path folder) throws IOException {
        var listing = new TreeMap<Path, String>();
        try (var files = Files.walk(folder)) {
            for (var file : files.skip(1).toList()) {
                listing.put(folder.relativize(file), Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS)
                        + (Files.isRegularFile(file) ? Files.readString(file) + Files.getLastModifiedTime(file) : ""));
            }
        }
        return listing;
    }

    private static FileVersion text(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
