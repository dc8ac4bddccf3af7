package io.claudeflow.swarm.mesh.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names of the empty folders are written out, because they are a stored format. */
class ArtifactMergeTest {
    private static final String FIRST = ".swarm-follows/";

    private final List<StoredArchive> archives = new ArrayList<>();
    private final Map<String, byte[]> parts = new HashMap<>();
    private final Path folder;

    ArtifactMergeTest(@TempDir Path folder) throws IOException {
        this.folder = folder.toRealPath();
    }

    /** @param entries each is a folder, or NAME=CONTENT */
    private void stored(String step, String... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var entry : entries) {
                zip.putNextEntry(new ZipEntry(entry.replaceFirst("=.*", "")));
                zip.write(entry.replaceFirst("[^=]*=?", "").getBytes(StandardCharsets.UTF_8));
            }
        }
        archives.add(new StoredArchive(step, 1, 1, bytes.size(), null, null));
        parts.put(StoredArchive.path("uid", step, 1) + "/0", bytes.toByteArray());
    }

    private String unpacked() throws IOException {
        ArtifactMerge.unpack("uid", archives, path -> Objects.requireNonNull(parts.get(path)), folder);
        var contents = new TreeMap<Path, String>();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file), Files.readString(file));
            }
        }
        return contents.toString();
    }

    @Test
    void itemsKeepTheirOwnContentsAndShareEqualOnes() throws IOException {
        stored("sub.each.0", FIRST, "out/a.tar.gz=0", ".log=0", "style=same");
        stored("sub.each.1", FIRST, "out/a.tar.gz=1", ".log=1", "style=same");

        assertEquals("{.log~each.0=0, .log~each.1=1, out/a~each.0.tar.gz=0, out/a~each.1.tar.gz=1, style=same}",
                unpacked());
    }

    @Test
    void aStepOverrulesOnlyTheStepsThatItFollows() throws IOException {
        stored("sub.base", FIRST, "a=base", "b=base", "c=base");
        stored("sub.left", FIRST, ".swarm-follows/base/", "a=left", "b=left", "c=left");
        stored("sub.right", FIRST, ".swarm-follows/base/", "b=right", ".swarm-deleted/c/");

        assertEquals("{a=left, b~left=left, b~right=right, c=left}", unpacked());
    }

    @Test
    void aLaterStepChangesAndDeletesFilesUnderTheNamesThatItHasGot() throws IOException {
        for (int item = 0; item < 3; item++) {
            stored("sub.each." + item, FIRST, "a=" + item);
        }
        stored("task", "a~each.0=changed", ".swarm-deleted/a~each.1/");

        assertEquals("{a~each.0=changed, a~each.2=2}", unpacked());
    }

    @Test
    void theLaterSubtaskOfAnEarlierReleaseReplacesAFile() throws IOException {
        stored("sub.first", "a=1");
        stored("sub.second", "a=2");

        assertEquals("{a=2}", unpacked());
    }
}
