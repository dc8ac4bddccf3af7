package io.claudeflow.swarm.client.selection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** When a local swarm stops. A swarm that stops by itself has an empty file with this name, which stays until {@code swarm up} or {@code swarm down}. */
public enum Lifetime {
    /** It has no file. */
    UNTIL_DOWN(""),
    UNTIL_IDLE("stops-when-idle"),
    /** It stops when its last command has ended. */
    WITH_COMMANDS("stops-with-commands"),
    /** As {@link #WITH_COMMANDS}, but only the ledger and the memory run, so that no stored work resumes. */
    FOR_READING("stops-after-reading");

    private final String name;

    Lifetime(String name) {
        this.name = name;
    }

    /** That of the swarm that runs in the directory, or that has run there last. */
    public static Lifetime of(DataDirectory data) {
        return Arrays.stream(values())
                .filter(one -> one != UNTIL_DOWN && Files.exists(one.file(data)))
                .findFirst()
                .orElse(UNTIL_DOWN);
    }

    public boolean endsWithCommands() {
        return this == WITH_COMMANDS || this == FOR_READING;
    }

    public void write(DataDirectory data) throws IOException {
        if (this != UNTIL_DOWN) {
            Files.write(file(data), new byte[0]);
        }
        for (var other : values()) {
            if (other != this && other != UNTIL_DOWN) {
                Files.deleteIfExists(other.file(data));
            }
        }
    }

    private Path file(DataDirectory data) {
        return data.path().resolve(name);
    }
}
