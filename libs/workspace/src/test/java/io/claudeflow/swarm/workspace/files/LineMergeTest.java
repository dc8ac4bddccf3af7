package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineMergeTest {
    /** In the text, "/" is a newline, "<" a carriage return and "0" a zero byte. A leading "*" marks an executable file, and a leading "@" a link. */
    static @Nullable FileVersion file(@Nullable String text) {
        if (text == null) {
            return null;
        }
        var mode = text.startsWith("*")
                ? FileVersion.Mode.EXECUTABLE
                : text.startsWith("@") ? FileVersion.Mode.LINK : FileVersion.Mode.PLAIN;
        var plain = FileVersion.of(text.replaceFirst("^[*@]", "")
                .replace('/', '\n')
                .replace('<', '\r')
                .replace('0', '\0')
                .getBytes(StandardCharsets.ISO_8859_1));
        return new FileVersion(mode, plain.size(), plain.content());
    }

    static Changes change(String path, @Nullable String before, @Nullable String after) throws IOException {
        var changes = new Changes();
        changes.put(path, file(before), file(after));
        return changes;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a/b/c/,     A/b/c/,     a/b/C/,     A/b/C/
            a</b</c</,  A</b</c</,  a</b</C</,  A</b</C</
            a/b/c,      A/b/c,      a/b/C,      A/b/C
            a/b/c,      A/b/c,      a/b/c/d/,   A/b/c/d/
            a/b/c/,     A/b/c/,     a/b/c,      A/b/c
            é/b/c/,     é/b/C/,     x/é/b/c/,   x/é/b/C/
            a/b/c/d/e/, A/b/C/d/e/, a/b/C/d/E/, A/b/C/d/E/
            a/b/c/,     b/c/,       a/b/,       b/
            a/b/c/,     *A/b/c/,    a/b/C/,     *A/b/C/
            *0a,        0a,         *0b,        0b
            0a,         *0b,        0b,         *0b
            @a,         @b,         @b,         @b
            ,           a/,         a/,         a/
            a/,         ,           ,
            """)
    void changesThatFitTogetherAreMerged(@Nullable String base, @Nullable String one, @Nullable String other,
            @Nullable String expected) throws IOException {
        for (var merge : List.of(LineMerge.of(change("f", base, one), change("f", base, other)),
                LineMerge.of(change("f", base, other), change("f", base, one)))) {
            assertEquals(List.of(), merge.conflicts());
            assertTrue(merge.merged().sameAs(change("f", base, expected)));
            assertTrue(FileVersion.same(file(base), merge.merged().before().get("f")));
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a/b/c/,  a/X/c/,    a/Y/c/
            a/b/c/,  A/b/c/,    a/B/c/
            a/,      a/x/,      a/y/
            a/b/c/,  a</b</c</, a/b/C/
            a/b/c/,  '',        a/b/C/
            a/b/c/,  ,          a/b/C/
            a/,      ,          *a/
            ,        a/,        b/
            ,        '',        b/
            ,        a/,        *a/
            a/0/c/,  A/0/c/,    a/0/C/
            @a/b/c,  @A/b/c,    @a/b/C
            a,       @a,        b
            """)
    void aConflictKeepsOurVersion(@Nullable String base, @Nullable String one, @Nullable String other)
            throws IOException {
        var sides = List.of(change("f", base, one), change("f", base, other));
        for (var order : List.of(sides, sides.reversed())) {
            var merge = LineMerge.of(order.getFirst(), order.getLast());
            assertEquals(List.of("f"), merge.conflicts());
            assertTrue(merge.merged().sameAs(order.getFirst()));
        }
    }

    @Test
    void aFileConflictsWithAFolderOfItsName() throws IOException {
        var file = change("d", null, "a");
        var folder = change("d/e/f", null, "a");
        folder.put("d.txt", null, file("a"));

        assertEquals(List.of("d/e/f"), LineMerge.of(file, folder).conflicts());
        assertEquals(Set.of("d", "d.txt"), LineMerge.of(file, folder).merged().paths());
        assertEquals(List.of("d"), LineMerge.of(folder, file).conflicts());
        assertEquals(Set.of("d"), file.paths());
    }

    @Test
    void oneSideMayReplaceAFileByAFolder() throws IOException {
        var replaced = change("d", "a", null);
        replaced.put("d/e", null, file("a"));

        var merge = LineMerge.of(change("d", "a", null), replaced);

        assertEquals(List.of(), merge.conflicts());
        assertTrue(merge.merged().sameAs(replaced));
    }

    @Test
    void aVeryLargeTextIsNotMergedByLines() throws IOException {
        var middle = "line/".repeat(1 << 20);

        var merge = LineMerge.of(change("f", middle, "a/" + middle), change("f", middle, middle + "z/"));

        assertEquals(List.of("f"), merge.conflicts());
    }

    @Test
    void filesThatOnlyOneSideHasChangedAreNotRead() throws IOException {
        var reads = new AtomicInteger();
        var content = Objects.requireNonNull(file("a")).content();
        var counted = new FileVersion(FileVersion.Mode.PLAIN, 1, () -> {
            reads.incrementAndGet();
            return content.open();
        });
        var all = new Changes();
        for (int part = 0; part < 64; part++) {
            var changes = new Changes();
            for (int file = 0; file < 16; file++) {
                changes.before().put(part + "/" + file, counted);
                changes.after().put(part + "/" + file, counted);
            }
            all = LineMerge.of(all, changes).merged();
        }

        assertEquals(1024, all.paths().size());
        assertEquals(0, reads.get());
    }
}
