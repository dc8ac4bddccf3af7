package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeVersionTest {
    private static String version(Path folder, String module, String library) throws IOException {
        var place = Files.createTempDirectory(folder, "");
        return CodeVersion.of(List.of(Files.writeString(place.resolve("documents.jar"), module)),
                List.of(Files.writeString(place.resolve(library), "library"), place.resolve("missing.jar")));
    }

    @Test
    void itChangesWithOneByteOfAModuleAndWithALibraryButNotWithTheirPlace(@TempDir Path folder) throws IOException {
        var first = version(folder, "0.5", "pdfbox-3.0.8.jar");

        assertEquals(first, version(folder, "0.5", "pdfbox-3.0.8.jar"));
        assertEquals(3, new HashSet<>(
                List.of(first, version(folder, "0.6", "pdfbox-3.0.8.jar"), version(folder, "0.5", "pdfbox-3.0.9.jar")))
                .size());
    }
}
