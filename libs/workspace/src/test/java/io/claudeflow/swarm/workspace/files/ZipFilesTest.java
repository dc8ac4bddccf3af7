package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZipFilesTest {
    @Test
    void aBackslashStaysInTheNameOfAFile(@TempDir Path folder) throws IOException {
        var archive = folder.resolve("a.zip");
        ZipFiles.write(new TreeMap<>(Map.of("a\\b.txt", FileVersion.of(new byte[1]))), Files.newOutputStream(archive));
        assertEquals(Set.of("a\\b.txt"), ZipFiles.read(archive).keySet());
    }

    @Test
    void aFileThatTheCallerCallsCompressedIsStored(@TempDir Path folder) throws IOException {
        var archive = folder.resolve("a.zip");
        var content = FileVersion.of(new byte[1_000]);
        ZipFiles.write(new TreeMap<>(Map.of("a.pdf", content, "b.txt", content)), Files.newOutputStream(archive),
                Deflater.BEST_SPEED, (name, _) -> name.endsWith(".pdf"), _ -> {});

        try (var stream = new ZipInputStream(Files.newInputStream(archive))) {
            assertEquals(ZipEntry.STORED, stream.getNextEntry().getMethod());
            assertArrayEquals(content.bytes(), stream.readAllBytes());
            assertEquals(ZipEntry.DEFLATED, stream.getNextEntry().getMethod());
        }
    }

    @Test
    void onlyWhatBecomesSmallerIsCompressed(@TempDir Path folder) throws IOException {
        var photo = new byte[300_000];
        new Random(1).nextBytes(photo);
        var archive = folder.resolve("a.zip");
        var photoAndZeros = Arrays.copyOf(photo, 5 << 20);
        ZipFiles.write(new TreeMap<>(Map.of("photo", FileVersion.of(photo), "disk", FileVersion.of(photoAndZeros))),
                Files.newOutputStream(archive));

        assertArrayEquals(photo, Objects.requireNonNull(ZipFiles.read(archive).get("photo")).bytes());
        try (var stream = new ZipInputStream(Files.newInputStream(archive))) {
            assertEquals(ZipEntry.DEFLATED, stream.getNextEntry().getMethod());
            assertArrayEquals(photoAndZeros, stream.readAllBytes());
            assertEquals(ZipEntry.STORED, stream.getNextEntry().getMethod());
            assertArrayEquals(photo, stream.readAllBytes());
        }
    }
}
