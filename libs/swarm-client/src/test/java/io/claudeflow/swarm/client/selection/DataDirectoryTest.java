package io.claudeflow.swarm.client.selection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DataDirectoryTest {
    private static final Path HERE = Path.of("/somewhere");

    private static DataDirectory of(Map<String, String> variables, String name) {
        return DataDirectory.of(Caller.of(Listener.SILENT, variables, HERE), name, null);
    }

    @Test
    void stateLiesWhereThePersonsSystemWantsIt() {
        assertEquals(Path.of("/h/.local/state/swarm/local"), of(Map.of("HOME", "/h"), "local").path());
        assertEquals(Path.of("/s/swarm/two"), of(Map.of("HOME", "/h", "XDG_STATE_HOME", "/s"), "two").path());
        assertEquals(Path.of("/h/.local/state/swarm/two"),
                of(Map.of("HOME", "/h", "XDG_STATE_HOME", "rel"), "two").path());
    }

    @Test
    void aDirectoryThatIsNamedWins() {
        var data = DataDirectory.of(Caller.of(Listener.SILENT, Map.of(), HERE), "two", Path.of("d"));
        assertEquals(Path.of("/somewhere/d"), data.path());
        assertEquals(" --data-dir d", data.option());
    }
}
