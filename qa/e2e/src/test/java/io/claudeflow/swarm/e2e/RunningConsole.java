package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** {@code swarm console} as a process. */
record RunningConsole(Process process, Path log) implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("(http://\\S+)/#code=(\\S+)\n");

    static RunningConsole start(LocalSwarm swarm, String namespace, Path folder) {
        var log = folder.resolve("console.log");
        return new RunningConsole(LocalSwarm
                .swarmCommand(List.of("console", "--kubeconfig", swarm.kubeconfig().toString(), "-n", namespace))
                .startInto(log), log);
    }

    /** The last link that it has printed. Group 1 is the origin, and group 2 the code. */
    MatchResult link() {
        return Awaitility.await("a link").until(() -> {
            var printed = Files.readString(log);
            assertTrue(process.isAlive(), printed);
            return LINK.matcher(printed).results().toList();
        }, links -> !links.isEmpty()).getLast();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
