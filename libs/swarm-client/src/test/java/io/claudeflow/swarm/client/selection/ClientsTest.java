package io.claudeflow.swarm.client.selection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientsTest {
    @Test
    void aRunningCommandPreventsTheStop(@TempDir Path folder) throws IOException {
        var clients = new Clients(new DataDirectory(folder, ""));
        clients.track();
        clients.join();
        assertTrue(clients.sweep());
        assertFalse(clients.closeIfEmpty());
    }

    @Test
    void anEndedCommandCountsOnce(@TempDir Path folder) throws IOException {
        var clients = new Clients(new DataDirectory(folder, ""));
        clients.track();
        Files.createFile(folder.resolve("clients/" + Integer.MAX_VALUE));
        assertTrue(clients.sweep());
        assertFalse(clients.sweep());
        assertTrue(clients.closeIfEmpty());
    }

    @Test
    void aSwarmThatWasTakenOverNeverStops(@TempDir Path folder) throws IOException {
        var clients = new Clients(new DataDirectory(folder, ""));
        clients.track();
        clients.join();
        clients.close();
        clients.join();
        assertFalse(clients.tracked());
        assertFalse(clients.closeIfEmpty());
    }
}
