package io.claudeflow.swarm.client.selection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Later releases have to understand the files of a stored data directory, so the golden file is never changed. */
class LifetimeTest {
    @Test
    void theStoredFilesAreRecognisedAndRemoved(@TempDir Path folder) throws IOException {
        var data = new DataDirectory(folder, "");
        for (var line : Files.readAllLines(Path.of("src/test/resources/golden/lifetimes-1.txt"))) {
            int space = line.indexOf(' ');
            Files.createFile(folder.resolve(line.substring(0, space)));
            assertEquals(line.substring(space + 1), Lifetime.of(data).name());

            Lifetime.UNTIL_DOWN.write(data);

            assertEquals(Lifetime.UNTIL_DOWN, Lifetime.of(data));
        }
    }
}
