package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveCacheTest {
    private final List<Path> fetched = new ArrayList<>();

    private ArchiveCache read(ArchiveCache cache) throws IOException {
        try (var lease = cache.new Lease()) {
            assertEquals(Set.of("a"), lease.read("upload", target -> {
                fetched.add(target);
                ZipFiles.write(new TreeMap<>(Map.of("a", FileVersion.of(new byte[1]))), Files.newOutputStream(target));
            }).keySet());
        }
        return cache;
    }

    @Test
    void theAgentsOfOneSwarmFetchAnArchiveOnceAndTheLastOneDeletesIt(@TempDir Path data) throws IOException {
        var one = read(ArchiveCache.join(data, "memory"));
        var two = read(ArchiveCache.join(data, "memory"));
        assertEquals(1, fetched.size());

        one.leave();
        assertTrue(Files.exists(fetched.getFirst()));
        two.leave();
        assertFalse(Files.exists(fetched.getFirst()));
    }

    @Test
    void theSameArchivesAtTheSamePlacesAreMergedOnce(@TempDir Path data) throws IOException {
        var cache = ArchiveCache.join(data, "memory");
        var first = union(cache, List.of("one", "two"), List.of("", "x/"));

        assertSame(first, union(cache, List.of("one", "two"), List.of("", "x/")));
        var moved = union(cache, List.of("one", "two"), List.of("", "y/"));
        assertNotSame(first, moved);
        assertNotSame(moved, union(cache, List.of("three", "two"), List.of("", "y/")));
    }

    private static Map<String, FileVersion> union(ArchiveCache cache, List<String> names, List<String> prefixes)
            throws IOException {
        try (var lease = cache.new Lease()) {
            for (var name : names) {
                var _ = lease.read(name, target -> ZipFiles.write(new TreeMap<>(), Files.newOutputStream(target)));
            }
            return lease.union(prefixes, TreeMap::new);
        }
    }

    @Test
    void theArchivesOfAKilledProcessAreDeletedButNotThoseOfAnotherSwarm(@TempDir Path data) throws IOException {
        var left = Files.createFile(Files.createDirectories(data.resolve("archives/killed")).resolve("a.zip"));

        var _ = read(ArchiveCache.join(data, "memory"));
        var _ = read(ArchiveCache.join(data, "other memory"));

        assertFalse(Files.exists(left));
        assertEquals(List.of(true, true), fetched.stream().map(Files::exists).toList());
    }
}
