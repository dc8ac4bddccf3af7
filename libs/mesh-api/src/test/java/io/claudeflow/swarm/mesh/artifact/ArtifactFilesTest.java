package io.claudeflow.swarm.mesh.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.text.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArtifactFilesTest {
    /** The extra field of a zip entry that marks an executable file. */
    private static final String EXECUTABLE_FIELD = "6e75" + "0e00" + "bbfab850" + "ed81" + "0000000000000000";

    private Path from = Path.of("");
    private Path to = Path.of("");
    private Path outside = Path.of("");

    @BeforeEach
    void folders(@TempDir Path folder) throws IOException {
        from = Files.createDirectory(folder.resolve("from")).toRealPath();
        to = Files.createDirectory(folder.resolve("to")).toRealPath();
        outside = Files.createDirectory(folder.resolve("outside"));
        Files.writeString(outside.resolve("token"), "private");
        Files.createDirectories(from.resolve("out/empty"));
    }

    /** Writes an archive as the releases up to 0.2.0 have stored it. */
    private void pack(Collection<Path> files, OutputStream target) throws IOException {
        try (var zip = new ZipOutputStream(target)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (var file : files) {
                var entry = new ZipEntry(file.toString());
                if (Files.isExecutable(from.resolve(file))) {
                    entry.setExtra(HexFormat.of().parseHex(EXECUTABLE_FIELD));
                }
                zip.putNextEntry(entry);
                Files.copy(from.resolve(file), zip);
            }
        }
    }

    private List<Path> copy(String... paths) throws IOException {
        var archive = new ByteArrayOutputStream();
        pack(ArtifactFiles.find(from, List.of(paths)), archive);
        unpack(new ByteArrayInputStream(archive.toByteArray()));
        return List.copyOf(ArtifactFiles.find(to, List.of("**")));
    }

    private void unpack(InputStream archive) throws IOException {
        ArtifactFiles.unpack(archive, to, entry -> to.resolve(entry).normalize());
    }

    @Test
    void filesArriveWithTheirContentAndWhetherTheyAreExecutable() throws IOException {
        assertTrue(Files.writeString(from.resolve("out/a b"), "run").toFile().setExecutable(true));
        Files.writeString(from.resolve("other"), "text");
        Files.createSymbolicLink(from.resolve("out/link"), Path.of("../other"));
        assertEquals(List.of(Path.of("out/a b"), Path.of("out/link")), copy("./out/", "missing"));
        assertEquals("text", Files.readString(to.resolve("out/link")));
        assertTrue(Files.isExecutable(to.resolve("out/a b")));
        assertFalse(Files.isExecutable(to.resolve("out/link")));
    }

    @ParameterizedTest
    @CsvSource({"out/link,../../outside/token,out", "out/link,../../outside,out", "link,../outside,link/token",
        "link,../outside/nothing,link", "out/loop,..,out"})
    void aLinkThatLeadsOutOrInACircleIsRefused(String link, String target, String artifact) throws IOException {
        Files.createSymbolicLink(from.resolve(link), Path.of(target));
        assertTrue(String.valueOf(assertThrows(IOException.class, () -> copy(artifact)).getMessage())
                .contains("symbolic link"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside/token", "a/../../outside/token", "link/token", "link/new/file"})
    void anArchiveCannotWriteOutsideItsFolder(String name) throws IOException {
        Files.createSymbolicLink(to.resolve("link"), outside);
        var archive = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry(name));
        }
        assertThrows(IOException.class,
                () -> unpack(new ByteArrayInputStream(archive.toByteArray())));
        assertEquals("private", Files.readString(outside.resolve("token")));
        assertFalse(Files.exists(outside.resolve("new")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"*.csv|[a.csv]", "**/*.csv|[a.csv, out/b.csv, out/empty/c.csv]",
        "o*/?.{csv,txt}|[out/b.csv]",
        "out/**|[out/b.csv, out/empty/c.csv]", "[id].js|[[id].js]", "*.pdf|[]", "[open|[]"})
    void patternsMatchAsInAShell(String pattern, String expected) throws IOException {
        for (var name : List.of("a.csv", "out/b.csv", "out/empty/c.csv", "[id].js", "i.js")) {
            Files.writeString(from.resolve(name), name);
        }
        assertEquals(expected, copy(pattern).toString());
    }

    @Test
    void anArchiveThatIsMissingOrChangedFailsByName() throws IOException {
        Files.writeString(from.resolve("a"), "text");
        var zip = new ByteArrayOutputStream();
        pack(List.of(Path.of("a")), zip);
        var archive = new StoredArchive("sub.each.0", 1, 1, zip.size(), Sha256.hex("another"), "each (ann)");

        var changed = assertThrows(IOException.class,
                () -> unpack(archive.open("t", _ -> zip.toByteArray())));
        var missing = assertThrows(IOException.class, () -> unpack(archive.open("t", path -> {
            throw new FileNotFoundException(path);
        })));

        assertTrue(changed.toString().contains("the artifacts of each (ann) have been changed"), changed::toString);
        assertTrue(missing.toString().contains("the artifacts of each (ann) are no longer"), missing::toString);
    }
}
