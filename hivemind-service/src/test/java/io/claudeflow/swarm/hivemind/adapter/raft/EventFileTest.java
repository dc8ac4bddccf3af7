package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.events.EventData;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.hivemind.events.EventType;
import io.claudeflow.swarm.hivemind.events.SwarmEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFileTest {
    private static final EventLog.Content CONTENT = new EventLog.Content(new EventId(4, 2), 7, 10, List.of(
            event(1, EventType.TASK_FAILED, new EventData.OfTask("t", "ExitCode", 1, "failed", null)),
            event(2, EventType.STEP_FAILED, new EventData.OfStep("t", "part (a)", 2, "coder-0", "failed", null)),
            event(3, EventType.AGENT_LOST, new EventData.OfAgent("a", "coder")),
            event(4, EventType.DECISION_CLOSED, new EventData.OfDecision("d", "Now?", 1, null, "Approved", "yes")),
            event(5, EventType.TOPOLOGY_CROWNED, new EventData.OfTopology("star", "coder-0"))));

    @TempDir
    private Path volume = Path.of("");

    private static SwarmEvent event(int position, EventType type, EventData data) {
        return new SwarmEvent(new EventId(9, position), 8, type, "subject", SwarmEvent.PEOPLE, data);
    }

    private static EventLog.Content read(Path folder) {
        var log = new EventLog(Long.MAX_VALUE);
        new EventFile(folder).readInto(log);
        return log.content();
    }

    @Test
    void theGoldenFileIsRead() {
        var golden = Path.of("src/test/resources/golden");
        if (Boolean.getBoolean("golden.write") && !Files.exists(golden.resolve(EventFile.NAME))) {
            write(golden);
        }
        assertEquals(CONTENT, read(golden));
    }

    private static void write(Path folder) {
        var log = new EventLog(Long.MAX_VALUE);
        log.restore(CONTENT);
        new EventFile(folder).write(log);
    }

    @Test
    void aFileThatWasCutOffIsIgnored() throws IOException {
        write(volume);
        assertEquals(CONTENT, read(volume));
        var file = volume.resolve(EventFile.NAME);
        var whole = Files.readAllBytes(file);
        for (int length : List.of(0, whole.length / 2, whole.length - 1)) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertEquals(new EventLog(Long.MAX_VALUE).content(), read(volume));
        }
    }
}
