package io.claudeflow.swarm.memory.adapter.encoding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyringTest {
    private static final Key FIRST = key("1");
    private static final Key SECOND = key("2");
    private static final Key THIRD = key("3");

    private Instant now = Instant.EPOCH;
    private final Keyring keys = new Keyring(() -> now);

    private static Key key(String content) {
        return Key.of(content.repeat(Key.MIN_KEY_BYTES).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aNewKeyWritesWhenEveryGatewayMustHaveIt() {
        keys.replace(List.of(FIRST));
        assertEquals(Optional.of(FIRST), keys.writing(), "it is the only one");
        now = now.plus(Keyring.SETTLING);
        keys.replace(List.of(SECOND, FIRST));
        assertEquals(Optional.of(FIRST), keys.writing());
        assertTrue(keys.find(SECOND.id()).isPresent(), "but it reads at once");
        now = now.plus(Keyring.SETTLING);
        assertEquals(Optional.of(SECOND), keys.writing());
    }

    @Test
    void whoHasJustStartedWritesWithTheNewestButOne() {
        keys.replace(List.of(THIRD, SECOND, FIRST));
        assertEquals(Optional.of(SECOND), keys.writing());
        assertTrue(keys.newest().isEmpty(), "nothing is encrypted anew with an older key");
        now = now.plus(Keyring.SETTLING);
        assertEquals(Optional.of(THIRD), keys.writing());
        assertEquals(Optional.of(THIRD), keys.newest());
    }

    @Test
    void keysAreFoundByTheirNames(@TempDir Path given, @TempDir Path made) throws IOException {
        write(given, "key", "1");
        write(given, "key-9", "2");
        write(given, "key-10", "3");
        write(given, "key-x", "4");
        write(given, "other", "5");
        Files.writeString(given.resolve("key-11"), "too short");
        write(made, "master", "6");
        write(made, "key-99", "7");
        var found = KeyFeed.read(List.of(given.resolve("key"), Path.of("/not/there/key"), made.resolve("master")));
        assertEquals(List.of(THIRD, SECOND, FIRST, key("6")), KeyFeed.keys(found));
    }

    private static void write(Path folder, String name, String content) throws IOException {
        Files.writeString(folder.resolve(name), content.repeat(Key.MIN_KEY_BYTES));
    }
}
