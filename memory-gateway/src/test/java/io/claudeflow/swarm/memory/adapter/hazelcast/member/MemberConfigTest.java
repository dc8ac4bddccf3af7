package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberConfigTest {
    @TempDir
    private Path mounts;

    @BeforeEach
    void credentials() throws IOException {
        Files.writeString(mounts.resolve(MemoryVariables.PASSWORD), "secret0123\n");
    }

    private MemberConfig config(String members) {
        return MemberConfig
                .from(new Environment(Map.of(MeshVariables.POD_IP, "127.0.0.1", MemoryBackend.HAZELCAST.variable(),
                        members, MemoryVariables.ROOM, "1024", MemoryVariables.CREDENTIALS, "/"), mounts));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "2, 1, 2", "3, 2, 2", "9, 6, 5"})
    void theMembersSayHowManyCopiesThereAreAndWhoMayWrite(int members, int backups, int majority) {
        var config = config(
                IntStream.range(0, members)
                        .mapToObj(ordinal -> "m-" + ordinal + ":5702")
                        .collect(Collectors.joining(",")));
        assertEquals(5702, config.port());
        assertEquals(backups, config.backups());
        assertEquals(majority, config.majority());
        assertEquals("secret0123", config.password());
    }

    @Test
    void membersHaveOnePort() {
        assertThrows(ConfigException.class, () -> config("a:1,b:2"));
        assertThrows(ConfigException.class, () -> config("a"));
    }
}
