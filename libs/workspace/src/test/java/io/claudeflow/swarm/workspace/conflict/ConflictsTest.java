package io.claudeflow.swarm.workspace.conflict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.check.DroppedCode;
import io.claudeflow.swarm.workspace.check.Suspects;
import io.claudeflow.swarm.workspace.check.TestChanges;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConflictsTest {
    private static final String TESTS = "tests/test_a.py";
    private static final String HEAD = "def test_old():\n    assert old() == 1\n";

    /** A file with one conflict between the same first and last lines. Each side has also changed a line without a conflict. */
    private record Merge(String path, String head, String base, String ours, String theirs) {
        private static final String TAIL = "\n# ours\n\n# theirs\n";

        Conflicts conflicts() {
            return new Conflicts("merge", List.of(new Conflict(path, file(head + base),
                    file(head + ours + "\n# ours\n"), file(head + theirs + "\n# theirs\n"), false)));
        }

        String markers() {
            return "<<<<<<< HEAD\n" + ours + "||||||| 1a2b3c4\n" + base + "=======\n" + theirs + ">>>>>>> topic\n";
        }

        FileVersion conflicted() {
            return file(head + markers() + TAIL);
        }

        Changes resolved(String lines) throws IOException {
            return patch(path, conflicted(), file(head + lines + TAIL));
        }

        List<String> leftBy(Changes patch) throws IOException {
            return conflicts().leftBy(patch, Map.of(path, conflicted()));
        }

        Changes ownWork(String lines) throws IOException {
            return conflicts().ownWork(resolved(lines));
        }
    }

    private static FileVersion file(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Changes patch(String path, FileVersion before, @Nullable FileVersion after) throws IOException {
        var patch = new Changes();
        patch.put(path, before, after);
        return patch;
    }

    private static List<String> places(List<String> findings) {
        return findings.stream().map(finding -> finding.substring(0, finding.indexOf(": "))).toList();
    }

    @Test
    void eachMarkerIsAFindingUntilItIsGone() throws IOException {
        var merge = new Merge("NEWS", "News\n", "a\n", "b\n", "c\n");

        assertEquals(List.of("NEWS:2", "NEWS:4", "NEWS:6", "NEWS:8"), places(merge.leftBy(new Changes())));
        assertEquals(List.of("NEWS:3: a conflict marker is left"), merge.leftBy(merge.resolved("b\n=======\r\nc\n")));
        assertEquals(List.of("NEWS:2"), places(merge.leftBy(merge.resolved("<<<<<<< another name\nb\n"))));
        assertEquals(List.of(), merge.leftBy(merge.resolved("b\nc\n")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Changes\n=======\n", "sample = '''\n<<<<<<< HEAD\na\n=======\nb\n>>>>>>> topic\n'''\n"})
    void linesThatTheSidesHaveAreNoMarkers(String head) throws IOException {
        var merge = new Merge("f", head, "", "Version\n=======\n", "Release\n=======\n");

        assertEquals(4, merge.leftBy(new Changes()).size());
        assertEquals(List.of(),
                merge.leftBy(merge.resolved(merge.ours() + merge.theirs() + "A new heading\n=============\n")));
        assertEquals(1, merge.leftBy(merge.resolved(merge.ours() + "=======\n" + merge.theirs())).size());
    }

    @Test
    void aConflictThatMovesToAnotherFileIsStillLeft() throws IOException {
        var merge = new Merge("old", "", "", "b\n", "c\n");
        var patch = patch("old", merge.conflicted(), null);
        patch.put("new", null, merge.conflicted());
        patch.put("sample", null, file("<<<<<<< HEAD\n=======\n>>>>>>> sample\n"));

        assertEquals(List.of("new:1", "new:3", "new:4", "new:6"), places(merge.leftBy(patch)));
    }

    @Test
    void takingOneSideOrBothIsNotThePatchsOwnWork() throws IOException {
        var ours = "def test_ours():\n    assert ours() == 1\n";
        var theirs = "@pytest.mark.skip\ndef test_theirs():\n    assert theirs() == 2  # noqa\n";
        var merge = new Merge(TESTS, HEAD, "", ours, theirs);

        for (var lines : List.of(ours, theirs, ours + theirs, theirs + ours)) {
            assertEquals(Set.of(), merge.ownWork(lines).paths(), lines);
        }
    }

    @Test
    void oneSidesWholeFileLosesWhatGitHasMergedFromTheOtherSide() throws IOException {
        var merge = new Merge(TESTS, HEAD, "", "    assert a()\n", "    assert b()\n");
        var ours = merge.conflicts().files().getFirst().ours();

        var own = merge.conflicts().ownWork(patch(TESTS, merge.conflicted(), ours));

        assertEquals(HEAD + merge.ours() + Merge.TAIL, ChangedTests.text(own.before().get(TESTS)));
    }

    @Test
    void mixingTheLinesOrTheWordsOfTheSidesIsNotThePatchsOwnWork() throws IOException {
        var lines = new Merge(TESTS, HEAD, "    assert a(1)\n    assert b(1)\n", "    assert a(2)\n    assert b(1)\n",
                "    assert a(1)\n");
        var words = new Merge(TESTS, HEAD, "    assert f(1) == 1\n", "    assert g(1) == 1\n",
                "    assert f(1) == 2\n");

        assertEquals(Set.of(), lines.ownWork("    assert a(2)\n").paths());
        assertEquals(Set.of(), words.ownWork("    assert g(1) == 2\n").paths());
        assertEquals(Optional.of(TESTS), ChangedTests.first(words.ownWork("    assert g(1) != 2\n")));
    }

    @Test
    void aLineOfTheOtherSideIsThePatchsOwnWorkOutsideTheConflict() throws IOException {
        var merge = new Merge(TESTS, HEAD, "", "    assert a()\n    assert b()\n", "    assert old() == 2\n");
        var patch = merge.resolved(merge.ours());
        var resolved = ChangedTests.text(patch.after().get(TESTS));
        patch.after().put(TESTS, file(resolved.replace("== 1", "== 2")));

        assertEquals(resolved, ChangedTests.text(merge.conflicts().ownWork(patch).before().get(TESTS)));
        assertEquals(Set.of(), merge.ownWork("    assert a()\n    assert old() == 2\n").paths());
    }

    @Test
    void whatNeitherSideHasStillWeakensTheCheck() throws IOException {
        var ours = "def test_ours():\n    assert ours() == 1\n";
        var merge = new Merge(TESTS, HEAD, "", ours, "def test_theirs():\n    assert theirs() == 2\n");

        assertEquals(Optional.of("removes the test `test_ours` in " + TESTS),
                new TestChanges(merge.ownWork("")).weakening());
        assertEquals(Optional.of("skips the test `test_ours` in " + TESTS),
                new TestChanges(merge.ownWork("@pytest.mark.skip\n" + ours)).weakening());
        assertEquals(Optional.of("removes " + TESTS),
                new TestChanges(merge.conflicts().ownWork(patch(TESTS, merge.conflicted(), null))).weakening());
    }

    @Test
    void onlyCodeAndSilencersBeyondTheSidesCount() throws IOException {
        var merge = new Merge("a.py", "import os\n", "", "def mine():\n    return 1\n", "def yours():\n    return 2\n");

        assertEquals(Optional.empty(), DroppedCode.in(merge.ownWork(merge.theirs()), ""));
        assertEquals(Optional.of("removes `mine` from a.py"), DroppedCode.in(merge.ownWork(""), ""));
        assertFalse(Suspects.of(merge.ownWork("def mine():  # noqa\n    return 1\n"), "ruff", Set.of()).isEmpty());
    }

    @Test
    void deletingAFileThatBothSidesHaveDropsItUnlessItMoves() throws IOException {
        var merge = new Merge("NEWS", "An earlier release has fixed many things.\n".repeat(9), "", "b\n", "c\n");
        var patch = patch("NEWS", merge.conflicted(), null);

        assertEquals(Optional.of("deletes NEWS, which both sides of the merge have"),
                merge.conflicts().droppedFile(patch));
        patch.put("docs/NEWS", null, merge.resolved("b\nc\n").after().get("NEWS"));
        assertEquals(Optional.empty(), merge.conflicts().droppedFile(patch));
    }

    @Test
    void aStoredUploadOpensAndItsConflictWithoutMarkersNeedsADecision() throws IOException {
        var upload = ZipFiles.read(Path.of("src/test/resources/golden/conflicts-1.zip"));
        var conflicts = Conflicts.in(upload);
        var files = conflicts.workingFiles(upload);
        var reminder = Changes.REMINDERS + TESTS + ".undecided";

        assertEquals("rebase", conflicts.operation());
        assertEquals(Set.of(reminder, "NEWS", TESTS), files.keySet());
        assertEquals(List.of("NEWS:1", "NEWS:3", "NEWS:5", TESTS + ":1"),
                places(conflicts.leftBy(new Changes(), files)));
        assertTrue(FileVersion.same(upload.get(".swarm-merge/conflicts.json"),
                conflicts.archive().get(".swarm-merge/conflicts.json")));
        for (var deleted : List.of(reminder, TESTS)) {
            var patch = new Changes();
            patch.put(deleted, files.get(deleted), null);
            assertEquals(List.of("NEWS:1", "NEWS:3", "NEWS:5"), places(conflicts.leftBy(patch, files)));
            assertEquals(Set.of(), conflicts.ownWork(patch).paths());
        }
    }
}
