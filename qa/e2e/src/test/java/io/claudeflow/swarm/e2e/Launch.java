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

/** How the {@code swarm} launcher starts Java: the same options, and caches of classes that are made once for all tests. */
final class Launch {
    private static final String MAIN = "io.claudeflow.swarm.cli.Main";
    private static final String OPTIONS = "/io/claudeflow/swarm/cli/jvm.args";
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
    private static final Path FOLDER = Path.of(System.getProperty("launch.folder"));
    private static final Duration TRAINING = Duration.ofMinutes(5);
    private static final Path UP = FOLDER.resolve("up.aot");
    private static final Path CLIENT = FOLDER.resolve("client.aot");

    private Launch() {}

    /** The words up to and with the main class, for {@code swarm up}. Who asks first makes the caches, and all others wait for them. */
    static synchronized List<String> swarm() {
        if (!current(UP)) {
            train();
        }
        return words(List.of("-Xms128m", "-Xmn64m", "-XX:AOTCache=" + UP));
    }

    /** The same for all other commands. It makes no cache, which takes longer than a few commands without it. */
    static synchronized List<String> client() {
        return words(current(CLIENT) ? List.of("-XX:AOTCache=" + CLIENT, "-XX:CompileThresholdScaling=10") : List.of());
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
