package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkingTreeTest {
    private static final String PROJECT = "mkdir -p d/e; echo 1 > a; echo 2 > d/e/b; echo 3 > run; chmod 600 a; chmod 750 run; ln -s d link";

    @ParameterizedTest
    @ValueSource(strings = {"echo new > a", "printf '\\0\\377' > bin", "chmod u+x a; chmod a-x run", "rm -r d",
        "rm link; ln -s a link", "rm a; ln -s run a", "rm link; mkdir link; echo x > link/x",
        "rm -r d; echo file > d", "rm a; mkdir a; echo x > a/x", "mv d moved; ln -s moved d"})
    void theFolderEndsAsTheCandidateLeftIt(String edit, @TempDir Path root) throws Exception {
        var mine = project(root, "mine", "true");
        var theirs = project(root, "theirs", edit);

        new WorkingTree(mine).apply(changes(project(root, "base", "true"), theirs));

        assertEquals(state(theirs), state(mine));
    }

    @ParameterizedTest
    @CsvSource({"echo 9 > a, a has changed", "rm a, a has changed", "chmod +x a, a has changed",
        "echo mine > z, z has changed", "echo mine > d/e/b, d/e/b has changed",
        "mkdir z; touch z/mine, z cannot be replaced", "mv d other; ln -s other d, d is a symbolic link"})
    void anEditOfTheUserLeavesAllFilesAlone(String edit, String reason, @TempDir Path root) throws Exception {
        var changes = changes(project(root, "base", "true"),
                project(root, "theirs", "echo x > a; rm -r d; echo x > z"));
        var mine = project(root, "mine", edit);
        var before = state(mine);

        var failure = assertThrows(IOException.class, () -> new WorkingTree(mine).apply(changes));

        assertTrue(failure.toString().contains(reason), failure::toString);
        assertEquals(before, state(mine));
    }

    private static Path project(Path root, String name, String edit) throws Exception {
        var folder = Files.createDirectory(root.resolve(name));
        assertEquals(0,
                new ProcessBuilder("bash", "-ec", PROJECT + "; " + edit).directory(folder.toFile()).start().waitFor());
        return folder;
    }

    private static Changes changes(Path before, Path after) throws IOException {
        var changes = new Changes();
        var paths = state(before);
        paths.putAll(state(after));
        for (var path : paths.keySet()) {
            changes.put(path, version(before, path), version(after, path));
        }
        return changes;
    }

    private static @Nullable FileVersion version(Path folder, String path) throws IOException {
        return state(folder).getOrDefault(path, "folder").equals("folder")
                ? null
                : FileVersion.of(folder.resolve(path));
    }

    private static Map<String, String> state(Path folder) throws IOException {
        var state = new TreeMap<String, String>();
        try (var paths = Files.walk(folder)) {
            for (var path : paths.toList()) {
                state.put(folder.relativize(path).toString(), Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                        ? "folder"
                        : PosixFilePermissions.toString(Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS))
                                + FileVersion.of(path).digest());
            }
        }
        return state;
    }
}
