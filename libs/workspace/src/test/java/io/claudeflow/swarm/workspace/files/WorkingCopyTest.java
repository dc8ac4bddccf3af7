package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingCopyTest {
    @TempDir
    Path root;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void noInputIsWrittenThroughALinkAmongTheInputs(@TempDir Path parent) throws IOException {
        var target = FileVersion.of("..".getBytes(StandardCharsets.UTF_8));
        var files = new TreeMap<>(Map.of("up", new FileVersion(FileVersion.Mode.LINK, target.size(), target.content()),
                "up/new/file", target));
        var work = new Folder(Files.createDirectory(parent.resolve("work")));

        assertEquals("up is a symbolic link, which is not followed",
                assertThrows(IOException.class, () -> new WorkingCopy(work, files)).getMessage());
    }

    @Test
    void editsOfWhatASetupHasAddedAreFoundUnlessARuleIgnoresThem() throws IOException {
        var copy = new WorkingCopy(new Folder(root.toRealPath()),
                new TreeMap<>(Map.of("src/a.c", FileVersion.of(new byte[]{'a'}))));
        copy.begin(copy.state());
        for (var path : List.of("src/generated/kept.h", "src/generated/edited.h", "config.h", "node_modules/x.js")) {
            write(path, "installed");
        }
        copy.keepOutOfChanges();
        assertEquals(Set.of(), copy.editsOfInstalled());

        for (var path : List.of("src/a.c", "src/generated/edited.h", "src/generated/new.h", "node_modules/x.js")) {
            write(path, "edited");
        }
        Files.delete(root.resolve("config.h"));

        assertEquals(Set.of("config.h", "src/generated/edited.h", "src/generated/new.h"), copy.editsOfInstalled());
        assertEquals(Set.of("src/a.c"), copy.changesWithout(Set.of()).paths());
    }

    @Test
    void aResetUndoesARunButKeepsWhatWasInstalled() throws IOException {
        var copy = new WorkingCopy(new Folder(root.toRealPath()),
                new TreeMap<>(Map.of("src/a.c", FileVersion.of(new byte[]{'a'}))));
        copy.begin(copy.state());
        write("node_modules/x.js", "installed");
        copy.keepOutOfChanges();
        var fresh = copy.state();
        for (var path : List.of("src/a.c", "src/__pycache__/a.pyc", "build/deep/stamp", ".DS_Store")) {
            write(path, "written by the run");
        }

        copy.reset(fresh);

        try (var files = Files.walk(root)) {
            assertEquals(List.of("", "node_modules", "node_modules/x.js", "src", "src/a.c"),
                    files.map(file -> root.relativize(file).toString()).sorted().toList());
        }
        assertEquals("a", Files.readString(root.resolve("src/a.c")));
    }

    @Test
    void filesOfASetupThatCannotBeListedAreReportedButDoNotPreventAPatch() throws Exception {
        var copy = new WorkingCopy(new Folder(root.toRealPath()), new TreeMap<>());
        copy.begin(copy.state());
        var setup = new ProcessBuilder("sh", "-c", "mkdir generated && touch generated/$(printf '\\377')");
        assumeTrue(setup.directory(root.toFile()).start().waitFor() == 0, "the file system takes only names in UTF-8");
        copy.keepOutOfChanges();
        write("a.c", "new");

        var failure = assertThrows(IOException.class, copy::editsOfInstalled);
        assertTrue(failure.toString().contains("is not UTF-8"), failure::toString);
        assertEquals(Set.of("a.c"), copy.changesWithout(Set.of()).paths());
    }

    /** Compares the time of parser.c with that of parser.y in a new copy. */
    private int orderInCopy(Map<String, Integer> ranks, Set<String> changed) throws IOException {
        var copy = Files.createTempDirectory(root, "");
        var empty = FileVersion.of(new byte[0]);
        var _ = new WorkingCopy(new Folder(copy), new TreeMap<>(Map.of("parser.c", empty, "parser.y", empty)),
                new FileTimes(ranks, changed));
        return Integer.signum(Files.getLastModifiedTime(copy.resolve("parser.c"))
                .compareTo(Files.getLastModifiedTime(copy.resolve("parser.y"))));
    }

    @Test
    void aCopyKeepsTheOrderOfTimesAndPatchedFilesAreTheNewest() throws IOException {
        var older = Files.setLastModifiedTime(Files.createFile(root.resolve("older")), FileTime.fromMillis(0));
        var newer = Files.createFile(root.resolve("newer"));
        var generated = FileTimes.ranks(Map.of("parser.y", older, "parser.c", newer));

        assertEquals(1, orderInCopy(generated, Set.of()));
        assertEquals(-1, orderInCopy(FileTimes.ranks(Map.of("parser.y", newer, "parser.c", older)), Set.of()));
        assertEquals(-1, orderInCopy(generated, Set.of("parser.y")));
        assertEquals(0, orderInCopy(generated, Set.of("parser.y", "parser.c")));
        assertEquals(0, orderInCopy(Map.of(), Set.of()));
    }
}
