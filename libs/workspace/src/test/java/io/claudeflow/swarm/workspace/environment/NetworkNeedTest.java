package io.claudeflow.swarm.workspace.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The machine of these tests has a server only on port 5432. */
class NetworkNeedTest {
    private static Optional<String> need(String line) {
        return NetworkNeed.shownBy("1 failed\n  " + line + "\n", port -> port == 5432);
    }

    @ParameterizedTest
    @ValueSource(strings = {"socket.gaierror: [Errno -3] Temporary failure in name resolution",
        "npm error code EAI_AGAIN", "Error: connect ECONNREFUSED 127.0.0.1:5432",
        "connection to server at \"localhost\" (127.0.0.1), port 5432 failed: Connection refused",
        "connection to server on socket \"/var/run/postgresql/.s.PGSQL.5432\" failed: No such file or directory",
        "PSQLException: Connection to localhost:5432 refused.", "Connect call failed ('127.0.0.1', 5432)",
        "InterfaceError: Can't create a connection to host localhost and port 5432 (timeout is None).",
        "Cannot connect to host localhost:5432 ssl:default",
        "No cached version of junit:junit:4.13 available for offline mode."})
    void theLineWithTheCauseIsQuoted(String line) {
        assertEquals(Optional.of(line), need(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Error: connect ECONNREFUSED 127.0.0.1:3000", "assert port == 5432",
        "[WARNING] Cannot access central in offline mode and the artifact has not been downloaded from it before.",
        "ConnectionRefusedError: [Errno 111] Connection refused", "PermissionError: [Errno 13] Permission denied"})
    void aFailureThatAPatchMayFixIsNoNeed(String line) {
        assertEquals(Optional.empty(), need(line));
    }
}
