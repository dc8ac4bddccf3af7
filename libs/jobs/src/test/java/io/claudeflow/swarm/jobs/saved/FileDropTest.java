package io.claudeflow.swarm.jobs.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDropTest {
    @TempDir
    Path root;
    private TableFolder folder;
    private DropLimits limits = DropLimits.DEFAULT;

    @BeforeEach
    void createTable() throws IOException {
        folder = TableFolder.create(root.resolve("table"));
        folder.save(new TableState());
    }

    private Dropped drop(String name, String text) {
        return drop(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private Dropped drop(String name, byte[] bytes) {
        return FileDrop.add(folder, limits, name, new ByteArrayInputStream(bytes));
    }

    /** Reads the folder as another process would. */
    private List<String> paths() {
        return new TableFolder(root.resolve("table")).read(DocumentLog::documents)
                .stream()
                .map(Document::path)
                .toList();
    }

    private List<Path> files(Path below) throws IOException {
        try (var all = Files.walk(below)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static byte[] zip(Map<String, String> members) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var member : members.entrySet()) {
                zip.putNextEntry(new ZipEntry(member.getKey()));
                zip.write(member.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    @Test
    void everyNameStaysInsideTheFolderThatOnlyItsOwnerCanOpen() throws IOException {
        for (var name : List.of("../../up.txt", "/etc/absolute.txt", "a/./../b.txt", "..\\windows.txt", "new\nline.txt",
                "..")) {
            assertEquals(1, drop(name, name).added(), name);
        }

        assertEquals(List.of("a/b.txt", "document", "etc/absolute.txt", "new_line.txt", "up.txt", "windows.txt"),
                paths());
        assertEquals(6, files(folder.documents()).size());
        assertEquals("../../up.txt", Files.readString(folder.documents().resolve("up.txt")));
        assertEquals(PosixFilePermissions.fromString("rwx------"),
                Files.getPosixFilePermissions(root.resolve("table")));
    }

    @Test
    void equalNamesWithOtherContentsAllStayAndAnEqualContentIsKnown() throws IOException {
        drop("scan.txt", "one");
        drop("scan.txt", "two");
        drop("SCAN.txt", "three");
        drop("scan.txt/below.txt", "four");
        drop("may/a.txt", "five");
        drop("may", "six");

        assertEquals(new Dropped(0, 1, List.of()), drop("other.txt", "two"));
        assertEquals(
                List.of("SCAN (3).txt", "may (2)", "may/a.txt", "scan (2).txt", "scan (4).txt/below.txt", "scan.txt"),
                paths());
        assertEquals("one", Files.readString(folder.documents().resolve("scan.txt")));
    }

    @Test
    void aLongPathBecomesTheNameOfAnItemAndKeepsItsExtension() {
        drop("folder/".repeat(50) + "a.txt", "one");
        drop("x".repeat(400) + ".txt", "two");
        drop("x".repeat(401) + ".txt", "three");

        assertEquals(3, paths().size());
        paths().forEach(ItemList::requireDocumentName);
        assertTrue(paths().stream().allMatch(path -> path.endsWith(".txt")));
    }

    @Test
    void filesThatAreNoDocumentsAreSkippedWithTheirReason() {
        assertEquals(new Dropped(0, 0, List.of("hidden and system files get no row: may/.DS_Store")),
                drop("may/.DS_Store", "x"));
        assertEquals(List.of("hidden and system files get no row: Thumbs.db"), drop("Thumbs.db", "x").skipped());
        assertEquals(List.of("hidden and system files get no row: .git/config"), drop(".git/config", "x").skipped());
        assertEquals(List.of("empty files get no row: empty.txt"), drop("empty.txt", "").skipped());
        assertTrue(drop("broken.zip", "no zip").skipped().getFirst().startsWith("broken.zip cannot be unpacked"));
        assertEquals(List.of(), paths());
    }

    @Test
    void aZipFileIsUnpacked() throws IOException {
        drop("known.txt", "known");

        var dropped = drop("May.ZIP", zip(Map.of("a.txt", "a", "../../b.txt", "b", "copy.txt", "known",
                "__MACOSX/._a.txt", "x", "inner.zip", "y")));

        assertEquals(List.of(2, 1, 1), List.of(dropped.added(), dropped.known(), dropped.skipped().size()));
        assertEquals(List.of("May.ZIP/a.txt", "May.ZIP/b.txt", "known.txt"), paths());
        assertEquals(List.of(), files(root.resolve("table/incoming")));
    }

    @Test
    void aFileBeyondALimitOrOneThatBreaksOffLeavesNothing() throws IOException {
        limits = new DropLimits(10, 1_000, 2, 12);
        var breaking = new SequenceInputStream(new ByteArrayInputStream(new byte[]{'a'}), new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("the connection was closed");
            }
        });
        drop("a.txt", "0123456789");

        assertEquals(ErrorCode.TOO_LARGE,
                assertThrows(SwarmException.class, () -> drop("b.txt", "0123456789x")).code());
        assertEquals(ErrorCode.TOO_LARGE, assertThrows(SwarmException.class, () -> drop("b.txt", "abc")).code());
        assertThrows(SwarmException.class, () -> FileDrop.add(folder, limits, "b.txt", breaking));
        drop("c.txt", "c");
        assertEquals(ErrorCode.TOO_LARGE, assertThrows(SwarmException.class, () -> drop("d.txt", "d")).code());
        assertEquals(List.of("a.txt", "c.txt"), paths());
        assertEquals(2, files(folder.documents()).size());
        assertEquals(List.of(), files(root.resolve("table/incoming")));
    }

    @Test
    void aFileThatIsGoneComesBackWithItsContent() throws IOException {
        drop("a.txt", "one");
        Files.delete(folder.documents().resolve("a.txt"));

        assertEquals(new Dropped(0, 1, List.of()), drop("renamed.txt", "one"));
        assertEquals("one", Files.readString(folder.documents().resolve("a.txt")));
    }

    @Test
    void aLineThatACrashHasCutIsReplacedByTheNextDocument() throws IOException {
        drop("a.txt", "one");
        Files.writeString(root.resolve("table/documents.jsonl"), "{\"document\":\"" + "cut".repeat(100),
                StandardOpenOption.APPEND);

        assertEquals(List.of("a.txt"), paths());
        drop("b.txt", "two");
        assertEquals(List.of("a.txt", "b.txt"), paths());
    }

    @Test
    void twoConsolesThatGetTheSameFilesAtOnceStoreEachOnce() {
        var folders = List.of(folder, new TableFolder(root.resolve("table")));

        int added = IntStream.range(0, 40)
                .parallel()
                .map(at -> FileDrop
                        .add(folders.get(at / 20), limits, "image.txt",
                                new ByteArrayInputStream(("photo " + at % 20).getBytes(StandardCharsets.UTF_8)))
                        .added())
                .sum();

        assertEquals(20, added);
        assertEquals(20, paths().size());
    }
}
