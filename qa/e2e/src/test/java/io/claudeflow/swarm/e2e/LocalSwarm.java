package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A local swarm as a user starts it, by {@code swarm up} in a process of its own, and the kubectl that talks to it. */
final class LocalSwarm implements AutoCloseable {
    static final Path REPOSITORY = Path.of(System.getProperty("repository.root"));
    private static final String OBJECTS = "/apis/swarm.claudeflow.io/v1alpha1/namespaces/";
    private static final Duration START = Duration.ofMinutes(3);

    private final Path dataDirectory;
    private final Place place;
    private final List<String> javaOptions;
    private @Nullable Process up;
    private @Nullable ApiServer api;

    /** @param javaOptions for {@code swarm up}, as in {@code SWARM_JAVA_OPTS} */
    LocalSwarm(Place place, Path dataDirectory, String... javaOptions) {
        this.javaOptions = List.of(javaOptions);
        this.place = place;
        this.dataDirectory = dataDirectory;
    }

    /** A new folder for a server that has no {@code @TempDir}. A failed test keeps the logs in it. */
    static Path sharedFolder(String prefix) throws IOException {
        return Files.createTempDirectory(
                Path.of(System.getProperty("test.folder", System.getProperty("java.io.tmpdir"))), prefix);
    }

    /** {@code swarm up -f FILES}; returns once it says that the swarm is ready. */
    LocalSwarm up(String... files) {
        return up(List.of(), files);
    }

    /** The same with further options. */
    LocalSwarm up(List<String> options, String... files) {
        var words = new ArrayList<>(List.of("up", "--data-dir", dataDirectory.toString(), "--isolation",
                place.isolation(), "--api-server", place.apiServer()));
        words.addAll(options);
        for (var file : files) {
            words.add("-f");
            words.add(file);
        }
        var log = dataDirectory.resolveSibling(dataDirectory.getFileName() + "-up.log");
        var process = swarmCommand(javaOptions, words).startInto(log);
        up = process;
        try {
            Awaitility.await("swarm up")
                    .atMost(START)
                    .pollInterval(Duration.ofMillis(100))
                    .failFast(() -> assertTrue(process.isAlive(),
                            () -> "swarm up ended with exit code " + process.exitValue() + "\n" + printed(log)))
                    .untilAsserted(() -> assertTrue(printed(log).contains("kubeconfig"),
                            () -> "it is not ready, and has printed:\n" + printed(log)));
            Launch.learnFrom(kubeconfig());
            return this;
        } catch (RuntimeException | AssertionError e) {
            // Nobody else has this swarm yet, and all other tests would have it beside them.
            close();
            throw e;
        }
    }

    private static String printed(Path log) {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The {@code swarm} command with those words, on this swarm's data directory where the command takes one. */
    Command.Answer swarm(String... words) {
        return swarmCommand(List.of(words)).run();
    }

    static Command swarmCommand(List<String> words) {
        return swarmCommand(List.of(), words);
    }

    private static Command swarmCommand(List<String> javaOptions, List<String> words) {
        var command = new ArrayList<>(words.getFirst().equals("up") ? Launch.swarm() : Launch.client());
        command.addAll(command.size() - 1, javaOptions);
        command.addAll(words);
        return new Command(command, Map.of("NO_COLOR", "1"), REPOSITORY);
    }

    /** A script for bash, in which {@code swarm} and {@code kubectl} speak to this swarm. */
    Command.Answer bash(String script) {
        var words = new ArrayList<>(List.of("bash", "-e", "-c",
                "java=(\"$@\")\nswarm() { \"${java[@]}\" \"$@\"; }\n"
                        + "kubectl() { command " + Place.kubectl() + " \"$@\"; }\n" + script,
                "bash"));
        words.addAll(Launch.client());
        return new Command(words, Map.of("NO_COLOR", "1", "KUBECONFIG", kubeconfig().toString()), REPOSITORY)
                .run(Duration.ofMinutes(5), "");
    }

    Command.Answer kubectl(String... words) {
        return kubectlWithInput("", words);
    }

    Command.Answer kubectlWithInput(String input, String... words) {
        var command = new ArrayList<>(List.of(Place.kubectl(), "--kubeconfig", kubeconfig().toString(), "--cache-dir",
                dataDirectory.resolveSibling("kubectl-cache").toString()));
        command.addAll(List.of(words));
        return new Command(command, Map.of(), REPOSITORY).run(Duration.ofMinutes(3), input);
    }

    /** One of the swarm's own objects, as it is now. */
    JsonNode object(String kind, String name, String namespace) {
        return get(OBJECTS + namespace + "/" + kind + "s/" + name);
    }

    /** All SwarmTasks of the default namespace. */
    Iterable<JsonNode> tasks() {
        return get(OBJECTS + "default/swarmtasks").path("items");
    }

    /** What is at a path of the API server. */
    JsonNode get(String path) {
        var known = api == null ? new ApiServer(kubeconfig()) : api;
        api = known;
        return known.get(path);
    }

    /** How many of these are Completed. */
    int completedTasks() {
        int count = 0;
        for (var task : tasks()) {
            count += task.path("status").path("phase").asText().equals("Completed") ? 1 : 0;
        }
        return count;
    }

    Path kubeconfig() {
        return dataDirectory.resolve("kubeconfig");
    }

    Place place() {
        return place;
    }

    Path dataDirectory() {
        return dataDirectory;
    }

    /** The process of {@code swarm up}. */
    Process process() {
        var process = up;
        if (process == null) {
            throw new IllegalStateException("not up");
        }
        return process;
    }

    /** Ctrl-C. */
    int stop() {
        var process = process();
        process.destroy();
        try {
            if (!process.waitFor(40, TimeUnit.SECONDS)) {
                throw new AssertionError("swarm up did not end within 40 s of SIGTERM");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        var process = up;
        if (process != null && process.isAlive()) {
            stop();
        }
    }
}
