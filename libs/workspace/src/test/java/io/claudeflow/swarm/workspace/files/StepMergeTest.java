package io.claudeflow.swarm.workspace.files;

import static io.claudeflow.swarm.workspace.files.LineMergeTest.change;
import static io.claudeflow.swarm.workspace.files.LineMergeTest.file;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepMergeTest {
    private final StepMerge merge = new StepMerge("swarm task diff t");

    /** Each edit has the form BEFORE>AFTER, in which "-" stands for no file. The steps have the names s0, s1 and so on. */
    private void add(String edits) throws IOException {
        int number = 0;
        for (var edit : edits.split(" +", -1)) {
            merge.add("s" + number++, parse(edit));
        }
    }

    private static Changes parse(String edit) throws IOException {
        var versions = edit.split(">", -1);
        return change("f", text(versions[0]), text(versions[1]));
    }

    private static @Nullable String text(String version) {
        return version.equals("-") ? null : version;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            side by side,               a/b/c>A/b/c a/b/c>a/b/C,                                     a/b/c>A/b/C
            a chain in one line,        a>b b>c c>d,                                                 a>d
            a chain beside a step,      a/b/c>A/b/c a/b/c>a/b/C A/b/c>X/b/c,                         a/b/c>X/b/C
            a diamond,                  a/b/c>a/B/c a/B/c>A/B/c a/B/c>a/B/C A/B/C>X/B/Y,             a/b/c>X/B/Y
            a diamond on a new file,    ->a/b/c a/b/c>A/b/c a/b/c>a/b/C,                             ->A/b/C
            a join beside a third step, a/./b/./c>A/./b/./c a/./b/./c>a/./B/./c a/./b/./c>a/./b/./C A/./B/./c>X/./Y/./c, a/./b/./c>X/./Y/./C
            an undone change,           a/b/c>A/b/c A/b/c>a/b/c A/b/c>A/b/C,                         a/b/c>a/b/C
            a temporary file,           ->a a>- a>-,                                                 ->-
            a file that comes back,     a>- ->b,                                                     a>b
            equal binary files,         0a>0b 0a>0b 0b>0c,                                           0a>0c
            """)
    void stepsAreMerged(String name, String edits, String expected) throws IOException {
        add(edits);

        assertTrue(merge.changes().sameAs(parse(expected)), name);
        assertTrue(FileVersion.same(parse(expected).before().get("f"), merge.changes().before().get("f")), name);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a>b a>c,                                   s0 and s1
            0a/b/c>0A/b/c 0a/b/c>0a/b/C,               s0 and s1
            ->a ->b,                                   s0 and s1
            a>- a>b,                                   s0 and s1
            a/b/c>A/b/c a/b/c>a/b/C a/b/c>X/b/c,       s0 and s2
            a/b/c>A/b/c A/b/c>A/b/C a/b/c>X/b/c,       s0 and s2
            a/b/c>a/b/C a/b/c>A/b/c A/b/c>X/b/Y,       s0 and s2
            a>b b>c c>d c>e,                           s2 and s3
            ->a a>- a>b,                               s1 and s2
            """)
    void aConflictNamesBothSteps(String edits, String steps) {
        var message = String.valueOf(assertThrows(MergeConflictException.class, () -> add(edits)).getMessage());

        assertTrue(message.startsWith("the changes of " + steps + " conflict in f; "), message);
        assertTrue(message.contains("swarm task diff t --step " + steps.replace(" and ", ", or --step ")), message);
    }

    @Test
    void aFileConflictsWithTheFolderOfAnotherStep() throws IOException {
        merge.add("folder", change("d/e", null, "a"));

        var conflict = assertThrows(MergeConflictException.class, () -> merge.add("file", change("d", null, "a")));

        assertTrue(String.valueOf(conflict.getMessage())
                .startsWith("the changes of folder and file conflict in d/e and d,"));
    }

    @Test
    void aLaterStepMayReplaceAFolderByAFile() throws IOException {
        var replaced = change("d/e", "a", null);
        replaced.put("d", null, file("a"));

        merge.add("folder", change("d/e", null, "a"));
        merge.add("file", replaced);

        assertEquals(Set.of("d"), merge.changes().paths());
    }
}
