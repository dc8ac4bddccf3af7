package io.claudeflow.swarm.jobs.extract.items;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtractDocumentsTest {
    private final Path root;
    private Path output;
    private List<String> notices = List.of();
    private List<String> failures = List.of();

    ExtractDocumentsTest(@TempDir Path root) {
        this.root = root;
        output = root.resolve("here/out.csv");
    }

    @Test
    void everyFileGetsARowOrIsNamed() throws IOException {
        write("here/.gitignore", "*");
        write("here/.swarmignore", "private/");
        write("here/private/b.txt", "b");
        write("here/empty.txt", "");
        write("here/old.csv", "item,phase,payer,error\n");
        Files.createSymbolicLink(root.resolve("here/link.txt"), write("here/build/a.txt", "a"));

        assertEquals(List.of("build/a.txt"), items(".", "build"));
        assertEquals(List.of("empty.txt", "private/b.txt", ".gitignore, .swarmignore", "link.txt", "old.csv"),
                notices.stream().map(line -> line.replaceFirst(".*: ", "")).toList());
    }

    @Test
    void aPatternIgnoresCaseAndMayBeAbsolute() throws IOException {
        write("scans/A.PDF", "a");
        write("scans/b [1].txt", "b");
        write("scans/may/c.pdf", "c");

        assertEquals(List.of("scans/A.PDF"), items(root + "/scans/*.pdf"));
        assertEquals(List.of("scans/A.PDF", "scans/may/c.pdf"), items("../scans/**/*.pdf"));
        assertEquals(List.of("scans/may/c.pdf"), items("../scans/m*"));
        assertEquals(List.of("b [1].txt"), items("../scans/b [1].txt"));
        assertRefused("no file matches", "../scans/*.png");
    }

    @Test
    void documentsWithTheSameNameAllGetARow() throws IOException {
        write("may/a.txt", "a");
        var second = write("june/a.txt", "b");
        zip("a.txt", "../a.txt");

        assertEquals(List.of("a.txt", second.toString().substring(1)), items("../may/a.txt", "../june/a.txt"));
        assertEquals(List.of("in.zip/a (2).txt", "in.zip/a.txt"), items("../in.zip"));
    }

    @Test
    void theUnpackedSizeIsBoundedWhateverAZipFileStates() throws IOException {
        stateSize(zip("a.txt"), (1 << 30) + 1);
        assertEquals(List.of("in.zip"), items("../in.zip"), "its own row fails");

        write("cut.zip", "PK");
        assertEquals(List.of("cut.zip"), items("../cut.zip"));

        stateSize(zip("a.txt"), 1);
        assertEquals(List.of("in.zip/a.txt"), items("../in.zip"));
        assertLinesMatch(List.of("in.zip/a.txt is damaged.*"), failures);
    }

    @Test
    void aDocumentThatIsNotReadIsAnItemThatFailsWithTheReason() throws IOException {
        write("here/download.pdf", "");
        Files.createSymbolicLink(root.resolve("here/link.txt"), write("elsewhere/a.txt", "a"));
        try (var huge = new RandomAccessFile(write("here/huge.txt", "text ".repeat(300)).toFile(), "rw")) {
            huge.setLength(2L << 30);
        }

        assertEquals(List.of("download.pdf", "huge.txt", "link.txt"), items("."));
        assertLinesMatch(List.of("download.pdf is empty", "huge.txt has more than 16 MiB of text; split it",
                "link.txt is a symbolic link.*"), failures);
    }

    @Test
    void aBackslashIsReplacedInAName() throws IOException {
        write("here/a\\b.txt", "a");
        assertEquals(List.of("a_b.txt"), items("."));
    }

    @Test
    void theOutputNeverReplacesADocument() throws IOException {
        write("here/out.csv", "item,phase,owner\n");
        assertRefused("would replace the document out.csv", ".");
    }

    @Test
    void aDocumentThatIsOnlyInTheCloudIsAnItemThatFails() throws IOException {
        write("here/.a.pdf.icloud", "bplist00");

        assertEquals(List.of("a.pdf"), items("*.pdf"));
        assertLinesMatch(List.of("a.pdf is only in iCloud.*"), failures);
    }

    @Test
    void anEmptyOutputIsNoDamagedDocument() throws IOException {
        output = write("here/out.xlsx", "");
        assertEquals(List.of(), items("."));
    }

    private List<String> items(String... inputs) throws IOException {
        try (var documents = new ExtractDocuments(root.resolve("here"), output)) {
            documents.addAll(List.of(inputs));
            failures = documents.files()
                    .entrySet()
                    .stream()
                    .flatMap(file -> failure(file.getKey(), file.getValue()))
                    .toList();
            notices = documents.notices();
            return List.copyOf(documents.files().keySet());
        }
    }

    /** Returns the message with which an agent refuses the file. */
    private static Stream<String> failure(String name, FileVersion file) {
        try {
            var _ = DocumentKind.of(name, file);
            return Stream.empty();
        } catch (IOException e) {
            return Stream.of(String.valueOf(e.getMessage()));
        }
    }

    private void assertRefused(String reason, String input) {
        var message = String.valueOf(assertThrows(SwarmException.class, () -> items(input)).getMessage());
        assertTrue(message.contains(reason), message);
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        return Files.writeString(root.resolve(path), text);
    }

    private Path zip(String... names) throws IOException {
        var file = root.resolve("in.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }

    /** Changes the unpacked size in the first entry of the central directory. */
    private static void stateSize(Path zip, int size) throws IOException {
        var bytes = Files.readAllBytes(zip);
        int entry = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(entry + 24, size);
        Files.write(zip, bytes);
    }
}
