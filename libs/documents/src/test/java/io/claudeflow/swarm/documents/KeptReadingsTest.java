package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class KeptReadingsTest {
    private static final DocumentReader.Options OPTIONS = new DocumentReader.Options(false, false, 0);
    private static final FileVersion SCAN = FileVersion
            .of(Pdfs.of(Pdfs.text(50, 700, "Total 42"), Pdfs.picture(0, 0, 600, 800)));

    private final Map<String, String> kept = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    /** While it is false, any use of a converter throws CancellationException. */
    private final AtomicBoolean mayConvert = new AtomicBoolean(true);
    private final KeptReadings store = new KeptReadings() {
        @Override
        public Optional<Reading> find(String name, FileVersion file) {
            return Optional.ofNullable(kept.get(name)).map(json -> Json.read(json, Reading.class));
        }

        @Override
        public void keep(String name, FileVersion file, Reading reading) {
            kept.put(name, Json.write(reading));
        }
    };

    private DocumentReader reader() {
        var reader = new DocumentReader(mayConvert::get, warnings::add);
        reader.keepIn(store);
        return reader;
    }

    private List<Object> allOf(String name, FileVersion file) throws IOException {
        warnings.clear();
        try (var reader = reader()) {
            return List.of(reader.textDigest(name, file, OPTIONS), reader.read(name, file, OPTIONS).text(),
                    reader.passages(name, file, OPTIONS),
                    reader.pictures(name, file, OPTIONS).stream().map(DocumentImage::kind).toList(),
                    List.copyOf(warnings));
        }
    }

    private static FileVersion zip(Map<String, FileVersion> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ZipFiles.write(new TreeMap<>(files), bytes);
        return FileVersion.of(bytes.toByteArray());
    }

    @Test
    void aKeptPdfGivesTheSameWithoutAConverterWhateverItIsCalled() throws IOException {
        var first = allOf("a.pdf", SCAN);
        mayConvert.set(false);

        assertEquals(first, allOf("b.pdf", SCAN));
        try (var reader = reader()) {
            assertEquals(PrivateDigest.of(SCAN) + " 2", reader.pictures("b.pdf", SCAN, OPTIONS).getFirst().identity());
        }
    }

    @Test
    void onlyThePicturesOfAttachedFilesNeedAConverterAgain() throws IOException {
        var zip = zip(Map.of("März.txt", FileVersion.of("Grüße".getBytes(StandardCharsets.UTF_8)), "empty.pdf",
                FileVersion.of(new byte[0]), "scan.pdf", SCAN));
        var first = allOf("a.zip", zip);
        mayConvert.set(false);

        assertEquals(first, allOf("a.zip", zip));
        assertEquals(Set.of("a.zip"), kept.keySet());
        try (var reader = reader()) {
            var picture = reader.pictures("a.zip", zip, OPTIONS).getFirst();
            assertThrows(CancellationException.class, picture::identity);
            mayConvert.set(true);
            assertEquals(PrivateDigest.of(SCAN) + " 2", picture.identity());
        }
    }

    @Test
    void aLongTextIsKeptAndAVeryLongOneIsNot() throws IOException {
        var line = "Zwölf Zeilen\n";
        var longer = zip(Map.of("a.txt", FileVersion.of(line.repeat(5_000).getBytes(StandardCharsets.UTF_8))));
        var longest = zip(Map.of("a.txt", FileVersion.of(line.repeat(60_000).getBytes(StandardCharsets.UTF_8))));

        assertEquals(allOf("a.zip", longer), allOf("a.zip", longer));
        var _ = allOf("b.zip", longest);

        assertEquals(Set.of("a.zip"), kept.keySet());
    }

    @Test
    void aStepTriesAnUnreadableFileOnceAndKeepsNothing() throws IOException {
        var damaged = FileVersion.of("%PDF-1.7".getBytes(StandardCharsets.UTF_8));
        try (var reader = reader()) {
            var failure = assertThrows(IOException.class, () -> reader.textDigest("a.pdf", damaged, OPTIONS));
            mayConvert.set(false);

            assertEquals(failure.getMessage(),
                    assertThrows(IOException.class, () -> reader.read("a.pdf", damaged, OPTIONS)).getMessage());
        }
        assertEquals(Map.of(), kept);
    }

    @Test
    void blanksAreJoinedAsInTheKeysOfKeptAnswers() {
        var text = "\n a\t\u000B\f\r b\u00A0\u001C\u0085c\b\u000E ";

        assertEquals(text.replaceAll("\\s+", " "), DocumentReader.withSingleBlanks(text));
    }
}
