package io.claudeflow.swarm.workspace.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UploadGroupsTest {
    private static TreeMap<String, FileVersion> project(int videos) {
        var files = new TreeMap<String, FileVersion>();
        for (int number = 0; number < 100; number++) {
            files.put("src/" + number + ".py", FileVersion.of(new byte[10]));
        }
        var video = FileVersion.of(new byte[1 << 20]);
        for (int number = 0; number < videos; number++) {
            files.put("src/" + number + ".mp4", video);
        }
        return files;
    }

    @Test
    void aNewSourceChangesOnlyOneGroupWhichHasNoLargeFile() {
        var files = project(30);
        var before = UploadGroups.of(files, 16);
        assertTrue(before.size() <= 16);
        assertEquals(files.size(), before.stream().mapToInt(Map::size).sum());

        files.put("a.py", FileVersion.of(new byte[1]));
        var changed = new ArrayList<>(UploadGroups.of(files, 16));
        changed.removeAll(before);

        assertEquals(1, changed.size());
        assertTrue(changed.getFirst().keySet().stream().allMatch(path -> path.endsWith(".py")));
    }

    @Test
    void aSmallProjectOrOneBesideManyOtherInputsStaysOneUpload() {
        var small = project(1);
        assertEquals(List.of(small), UploadGroups.of(small, 16));
        var large = project(30);
        assertEquals(List.of(large), UploadGroups.of(large, 10));
    }
}
