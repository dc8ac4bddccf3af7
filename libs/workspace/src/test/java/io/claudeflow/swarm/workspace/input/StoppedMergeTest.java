package io.claudeflow.swarm.workspace.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.conflict.Conflicts;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.secret.FileSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init") // JUnit sets the folder.
class StoppedMergeTest {
    @TempDir
    Path folder;

    /** Commits what each script writes: the base, and on top of that the branches main and topic. Then it runs the last script on main. */
    private void repository(String base, String ours, String theirs, String then)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-ec", """
                git init -qb main; git config user.name t; git config user.email t@t
                commit() { git add -A; git commit -qm "$1"; }
                %s; commit base; git checkout -qb topic
                %s; commit theirs; git checkout -q main
                %s; commit ours
                %s
                """.formatted(base, theirs, ours, then)).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private static InputFiles inputs(Path directory) throws InterruptedException {
        var inputs = new InputFiles(directory, List.of(Path.of(".")));
        inputs.addConflicts(directory);
        return inputs;
    }

    /** The paths, with a question mark for a conflict without markers. */
    private static List<String> conflicts(Path directory) throws IOException, InterruptedException {
        return Conflicts.in(inputs(directory).archive())
                .files()
                .stream()
                .map(file -> file.path() + (file.undecided() ? "?" : ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"merge, ours, theirs", "rebase, theirs, ours", "cherry-pick, ours, theirs"})
    void aLinkedWorktreeHasItsOwnOperationWithAllThreeVersions(String operation, String ours, String theirs)
            throws IOException, InterruptedException {
        repository("echo base > f", "echo ours > f", "echo theirs > f",
                "git worktree add -q linked; cd linked; ! git " + operation + " topic");

        var conflicts = Conflicts.in(inputs(folder.resolve("linked")).archive());
        var file = conflicts.files().getFirst();

        assertEquals(operation, conflicts.operation());
        assertEquals("base\n" + ours + "\n" + theirs + "\n",
                ChangedTests.text(file.base()) + ChangedTests.text(file.ours()) + ChangedTests.text(file.theirs()));
        assertTrue(StoppedMerge.in(folder).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"conflict-marker-size=5", "merge=partial"})
    void aFileWhoseMarkersCannotBeReadIsUndecided(String attribute) throws IOException, InterruptedException {
        repository("echo base > f; echo 'f " + attribute + "' > .gitattributes", "echo ours > f", "echo theirs > f",
                "git config merge.partial.driver 'echo partial > %A; false'; ! git merge topic");

        assertEquals(List.of("f?"), conflicts(folder));
    }

    @Test
    void conflictsWithoutMarkersAreUndecidedUntilTheUserTouchesTheirFiles() throws IOException, InterruptedException {
        var write = "for f in binary chosen; do printf '\\0%1$s' > $f; done; echo %1$s > lock; ln -sf %1$s link";
        repository(
                write.formatted("a")
                        + "; echo 'lock -merge' > .gitattributes; echo 1 | tee deleted > gone; seq 9 > old",
                write.formatted("b") + "; echo 2 | tee deleted > gone; mv old mine",
                write.formatted("c") + "; rm deleted gone; mv old yours",
                "! git merge topic; git checkout --theirs chosen; rm gone");

        assertEquals(List.of("binary?", "deleted?", "link?", "lock?", "mine?", "yours?"), conflicts(folder));
    }

    @Test
    void markersCountInAStagedFileAndInOneThatBothSidesHaveRenamed() throws IOException, InterruptedException {
        var write = "echo %s | tee edited taken > staged";
        repository(write.formatted("a") + "; seq 20 > old", write.formatted("b") + "; echo b >> old; mv old mine",
                write.formatted("c") + "; echo c >> old; mv old yours",
                "! git merge topic; echo bc > edited; git checkout --ours taken; git add staged");

        assertEquals(List.of("mine", "staged", "yours"), conflicts(folder));
    }

    @Test
    void onlyTheVersionsOfTheInputsAreUploadedAndTheirSecretsAreFound() throws IOException, InterruptedException {
        var write = "echo %1$s | tee outside > sub/private; echo 'password: %1$s-Xq81kTz0pW' > sub/secrets.yaml";
        repository("mkdir sub; echo private > sub/.swarmignore; " + write.formatted("base"), write.formatted("ours"),
                write.formatted("theirs"), "! git merge topic");
        var sub = folder.resolve("sub");
        var upload = inputs(sub).archive();

        assertEquals(List.of("secrets.yaml"), conflicts(sub));
        assertFalse(upload.keySet().stream().anyMatch(path -> path.endsWith("private") || path.endsWith("outside")));
        assertEquals("*** ***",
                new FileSecrets().search(upload).mask(upload).on("base-Xq81kTz0pW theirs-Xq81kTz0pW"));
        assertTrue(StoppedMerge.in(sub).orElseThrow().reachesOutside());
        assertFalse(StoppedMerge.in(folder).orElseThrow().reachesOutside());
    }
}
