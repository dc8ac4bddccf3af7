package io.claudeflow.swarm.hivemind.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SavedExperienceTest {
    @Test
    void theRegisterOfTheFirstFormatIsReadAndWrittenAgain() throws IOException {
        var stored = Files.readString(Path.of("src/test/resources/golden/experience-1.txt"));
        var experience = new Experience();

        experience.load(stored + "a line of a later release\n");

        assertEquals(Map.of(Experience.ALL, Set.of("0b9f3c52-6d1e-4a57-8c3b-2f4e5d6a7b80"), "5d41402abc4b",
                Set.of("7e1d2c3b-4a59-4687-9a0b-1c2d3e4f5a6b")), experience.avoidedPods());
        assertEquals(stored, experience.saved(4_096));
    }
}
