package io.claudeflow.swarm.agent.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingCopyTest {
    @TempDir
    Path root;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void editsOfWhatASetupHasAddedAreFoundUnlessARuleIgnoresThem() throws IOException {
        var copy = new WorkingCopy(new Folder(root.toRealPath()),
                new TreeMap<>(Map.of("src/a.c", FileVersion.of(new byte[]{'a'}))));
        copy.begin(copy.state());
        for (var path : List.of("src/generated/kept.h", "src/generated/edited.h", "config.h", "node_modules/x.js")) {
            write(path, "installed");
        }
        copy.keepOutOfChanges();
        assertEquals(Set.of(), copy.editsOfInstalled());

        for (var path : List.of("src/a.c", "src/generated/edited.h", "src/generated/new.h", "node_modules/x.js")) {
            write(path, "edited");
        }
        Files.delete(root.resolve("config.h"));

        assertEquals(Set.of("config.h", "src/generated/edited.h", "src/generated/new.h"), copy.editsOfInstalled());
        assertEquals(Set.of("src/a.c"), copy.changesWithout(Set.of()).paths());
    }
}
