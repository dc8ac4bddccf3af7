package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangesTest {
    private static final List<String> NAMES = List.of("a", "b c.txt", "größe", "d/e", "d", "q\"uo\\te", "new\nline",
            "-dash/x y");
    private static final List<String> TEXTS = List.of("", "one\ntwo\n", "one\ntwo", "one\r\ntwo\r\n", "one\r\n2\r\n",
            "\0\1binary", "latin é\n", "-- a\n++ b\n \n");

    @TempDir
    private Path temporary = Path.of("");

    private WorkingCopy copyOf(Map<String, FileVersion> files) throws IOException {
        var copy = new WorkingCopy(new Folder(Files.createTempDirectory(temporary, "")), zipped(files));
        copy.begin(copy.state());
        return copy;
    }

    private NavigableMap<String, FileVersion> zipped(Map<String, FileVersion> files) throws IOException {
        var zip = Files.createTempFile(temporary, "", ".zip");
        ZipFiles.write(new TreeMap<>(files), Files.newOutputStream(zip));
        return ZipFiles.read(zip);
    }

    private static FileVersion file(String text, FileVersion.Mode mode) {
        var plain = FileVersion.of(text.getBytes(StandardCharsets.ISO_8859_1));
        return new FileVersion(mode, plain.size(), plain.content());
    }

    private static FileVersion file(String text) {
        return file(text, FileVersion.Mode.PLAIN);
    }

    private static TreeMap<String, FileVersion> randomFiles(SplittableRandom random) {
        var files = new TreeMap<String, FileVersion>();
        var encoder = Charset.forName(System.getProperty("native.encoding")).newEncoder();
        for (var name : NAMES) {
            var mode = FileVersion.Mode.values()[Math.max(0, random.nextInt(-2, 3))];
            if (random.nextInt(3) > 0 && !FolderScan.covers(files.navigableKeySet(), name + "/")
                    && encoder.canEncode(name)) {
                files.put(name,
                        file(mode == FileVersion.Mode.LINK
                                ? "../to" + random.nextInt(2)
                                : TEXTS.get(random.nextInt(TEXTS.size())), mode));
            }
        }
        return files;
    }

    private static Map<String, String> content(WorkingCopy copy) throws IOException {
        var content = new TreeMap<String, String>();
        for (var path : copy.state().stamps().keySet()) {
            var file = FileVersion.of(copy.folder().resolve(path));
            content.put(path, file.mode() + " " + file.id());
        }
        return content;
    }

    @Test
    void gitAppliesThePatchOfAnyChangeExactly() throws IOException, InterruptedException {
        var random = new SplittableRandom(55);
        for (int round = 0; round < 100; round++) {
            var before = randomFiles(random);
            var agent = copyOf(before);
            new Changes(before, randomFiles(random)).applyTo(agent.folder());
            var changes = Changes.of(zipped(agent.changesWithout(Set.of()).archive()));

            var resumed = copyOf(before);
            changes.applyTo(resumed.folder());
            var user = copyOf(before);
            var git = new ProcessBuilder("git", "--git-dir=none", "apply").directory(user.folder().root().toFile())
                    .redirectErrorStream(true)
                    .start();
            try (var patch = git.getOutputStream()) {
                new PatchWriter(patch, "").write(changes);
            }
            var told = git.inputReader().readAllAsString() + PatchHead.of(changes, 9_999).text();
            assertEquals(0, git.waitFor(), told);
            assertEquals(List.of(content(agent), content(agent)), List.of(content(resumed), content(user)), told);
        }
    }

    @Test
    void ignoredFilesAreNoChangeUnlessTheInputHasThem() throws IOException {
        var copy = copyOf(Map.of(".gitignore", file("out/\r\n*.log\r\n"), "out/kept", file("1"), ".swarmignore",
                file("!wanted.log\n")));
        for (var path : List.of("out/kept", "out/new", "a.log", "wanted.log", "x/__pycache__/y.pyc")) {
            copy.folder().write(path, file("2"));
        }
        assertEquals(Set.of("out/kept", "wanted.log"), copy.changesWithout(Set.of()).paths());
        assertEquals(Set.of("a.log", "out/new", "x/__pycache__/"), copy.state().ignored());
    }

    @Test
    void aSwarmIgnoreIsRefusedIfPowerShellHasAppendedUtf16() throws IOException {
        var appended = "*.log\nk\0e\0y\0\r\0\n\0";
        Files.writeString(temporary.resolve(".gitignore"), appended);
        var _ = FolderScan.of(temporary, "", (_, _) -> true);
        Files.writeString(temporary.resolve(".swarmignore"), appended);
        var refused = assertThrows(IOException.class, () -> FolderScan.of(temporary, "", (_, _) -> true));
        assertTrue(refused.toString().contains(".swarmignore: it has zero bytes"), refused::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside", "a/../../outside", ".git/config", "sub/.GIT/hooks/x", "link/outside"})
    void anArchiveWritesNeitherOutOfItsFolderNorIntoGit(String path) {
        assertThrows(IOException.class,
                () -> copyOf(Map.of("link", file(temporary.toString(), FileVersion.Mode.LINK), path, file("x"))));
        assertFalse(Files.exists(temporary.resolve("outside")));
    }

    @Test
    void changesInSequenceAddUp() throws IOException {
        var all = Changes.of(Map.of("a/f", file("1"), "b/f", file("2"), "b/scratch", file("x")));
        all.add(Changes.of(Map.of("a/f", file("2"), "b/f", file("3"), "a/scratch", file("x"))));
        assertTrue(PatchHead.of(all, 999).text().matches("(?s)diff --git a/f b/f.*\n-1\n.*\n\\+3\n[^\n]*\n"));
    }

    @Test
    void changesOfFormat1CanBeRead() throws IOException {
        var patch = PatchHead.of(Changes.of(ZipFiles.read(Path.of("src/test/resources/golden/changes-1.zip"))), 999)
                .text();
        Stream.of("new file mode 120000", "new mode 100755", "-old\n+new\n")
                .forEach(part -> assertTrue(patch.contains(part), patch));
    }
}
