package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How the {@code swarm} launcher starts Java, with the same options. The launcher's caches of classes take more than a minute to make, which
 * pays off only with {@code -Dthorough}. Otherwise swarms start without a cache, and commands use a small one that takes seconds.
 */
final class Launch {
    private static final String MAIN = "io.claudeflow.swarm.cli.Main";
    private static final String OPTIONS = "/io/claudeflow/swarm/localswarm/jvm.args";
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final Path FOLDER = Path.of(System.getProperty("launch.folder"));
    private static final Duration TRAINING = Duration.ofMinutes(5);
    private static final Path UP = FOLDER.resolve("up.aot");
    private static final Path CLIENT = FOLDER.resolve("client.aot");
    private static final Path SMALL = FOLDER.resolve("client.jsa");
    private static final boolean THOROUGH = System.getProperty("thorough") != null;

    private Launch() {}

    /** The words up to and with the main class, for {@code swarm up}. Who asks first makes the caches, and all others wait for them. */
    static synchronized List<String> swarm() {
        if (THOROUGH && !current(UP)) {
            train();
        }
        return words(
                current(UP) ? List.of("-Xms128m", "-Xmn64m", "-XX:AOTCache=" + UP) : List.of("-Xms128m", "-Xmn64m"));
    }

    /** The same for all other commands. It makes no cache, which takes longer than a few commands without it. */
    static synchronized List<String> client() {
        if (current(CLIENT)) {
            return words(List.of("-XX:AOTCache=" + CLIENT, "-XX:CompileThresholdScaling=10"));
        }
        return words(current(SMALL)
                ? List.of("-XX:SharedArchiveFile=" + SMALL, "-XX:CompileThresholdScaling=10")
                : List.of());
    }

    /** Makes the small cache, unless there is a cache already, from the classes that one command to this running swarm loads. */
    static synchronized void learnFrom(Path kubeconfig) {
        if (current(CLIENT) || current(SMALL)) {
            return;
        }
        try {
            Files.createDirectories(FOLDER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var status = new ArrayList<>(words(List.of("-XX:ArchiveClassesAtExit=" + SMALL)));
        status.addAll(List.of("status", "--kubeconfig", kubeconfig.toString()));
        var answer = new Command(status, Map.of(), FOLDER).run();
        assertTrue(current(SMALL), () -> "the cache of classes for commands is not made: " + answer);
    }

    /** An earlier run may have made it from the same jars. */
    private static boolean current(Path cache) {
        return Arrays.stream(jars().split(File.pathSeparator))
                .allMatch(jar -> new File(jar).lastModified() < cache.toFile().lastModified());
    }

    private static void train() {
        try {
            Files.createDirectories(FOLDER);
            var training = new ArrayList<>(words(List.of("-XX:AOTCacheOutput=" + UP)));
            training.addAll(List.of("train", Files.createTempDirectory(FOLDER, "training").toString(), "--"));
            training.addAll(words(List.of("-XX:AOTCacheOutput=" + CLIENT)));
            var answer = new Command(training, Map.of(), FOLDER).run(TRAINING, "");
            assertTrue(current(UP) && current(CLIENT),
                    () -> "the launcher's caches of classes are not made: " + answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> words(List<String> cache) {
        var words = new ArrayList<String>();
        words.add(JAVA.toString());
        words.addAll(options());
        words.addAll(cache);
        words.addAll(List.of("-cp", jars(), MAIN));
        return words;
    }

    private static List<String> options() {
        try (var in = Launch.class.getResourceAsStream(OPTIONS)) {
            if (in == null) {
                throw new IllegalStateException(OPTIONS + " is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .flatMap(line -> Arrays.stream(line.split(" +")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without the folder of these tests: a cache holds classes from jars alone. */
    private static String jars() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(path -> path.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
