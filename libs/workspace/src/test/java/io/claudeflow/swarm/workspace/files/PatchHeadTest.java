package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchHeadTest {
    private static final int LIMIT = 32 << 10;

    @Test
    void aPatchThatFitsStaysAsItIs() throws IOException {
        var changes = fixWithData(2, "ä\n".repeat(999));
        changes.put("old", file("moved"), null);
        changes.put("new", null, file("moved"));
        var whole = whole(changes);
        assertEquals(new PatchHead(whole.toString(StandardCharsets.UTF_8), whole.size()),
                PatchHead.of(changes, whole.size()));
    }

    @ParameterizedTest
    @CsvSource({"1, 20000, true, is shortened by", "3, 20000, false, is shortened by", "500, 200, true, are left out"})
    void dataDoesNotHideTheFix(int files, int rows, boolean lines, String note) throws IOException {
        var changes = fixWithData(files, (lines ? "€\n" : "€").repeat(rows));
        var head = PatchHead.of(changes, LIMIT);
        assertTrue(head.text().contains(whole(fixWithData(0, "")).toString(StandardCharsets.UTF_8)));
        assertTrue(head.text().contains(note));
        assertFalse(head.text().contains("\uFFFD"));
        int size = head.text().getBytes(StandardCharsets.UTF_8).length;
        assertTrue(size <= LIMIT && size > LIMIT * 0.8, "size " + size);
        assertEquals(whole(changes).size(), head.bytes());
    }

    @Test
    void aMovedFileShowsItsRenameAndItsOneDeletedLine() throws IOException {
        var lines = IntStream.range(0, 3_500).mapToObj("line %04d\n"::formatted).collect(Collectors.joining());
        var changes = new Changes();
        changes.put("old.py", file(lines), null);
        changes.put("new.py", null, file(lines.replace("line 3400\n", "")));

        var head = PatchHead.of(changes, LIMIT);

        assertTrue(head.text().contains("rename from old.py\nrename to new.py\n"), head.text());
        assertTrue(head.text().contains("\n-line 3400\n") && head.bytes() < 1_000, head.text());
    }

    private static Changes fixWithData(int files, String data) throws IOException {
        var changes = new Changes();
        for (int i = 0; i < files; i++) {
            changes.put("data" + i, null, file(data));
        }
        changes.put("shop.py", file("wrong\n"), file("right\n"));
        return changes;
    }

    private static ByteArrayOutputStream whole(Changes changes) throws IOException {
        var out = new ByteArrayOutputStream();
        new PatchWriter(out, "").write(changes);
        return out;
    }

    private static FileVersion file(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
