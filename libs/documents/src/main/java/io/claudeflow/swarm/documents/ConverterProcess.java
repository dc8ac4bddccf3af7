package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A JVM that converts one file at a time. A parser can run out of memory or never end, and neither can be undone inside the agent's own JVM,
 * which in a local swarm also runs all services.
 */
final class ConverterProcess {
    /** Names the file that {@link ConverterTraining} writes. */
    static final String CACHE_PROPERTY = "swarm.converter.cache";

    private static final String MAIN = "io.claudeflow.swarm.documents.convert.Main";
    private static final int HEAP_MIB = 512;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    /** A person pauses between two pages, and a new process needs seconds for its first one. */
    private static final Duration IDLE_TIMEOUT_FOR_PERSON = Duration.ofMinutes(15);
    private static final long POLL_MILLIS = 200;
    /** The exit code of the JVM's option ExitOnOutOfMemoryError. */
    private static final int OUT_OF_MEMORY = 3;
    private static final String END = "";

    private final Path folder;
    private final Process process;
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
    private boolean servesPerson;

    ConverterProcess() throws IOException {
        folder = Files.createTempDirectory(temporaryFolder(), "swarm-converter-");
        var builder = command(MAIN, folder, cacheOptions()).redirectError(ProcessBuilder.Redirect.DISCARD);
        try {
            process = builder.start();
        } catch (IOException e) {
            FileTrees.remove(folder);
            throw e;
        }
        Thread.ofPlatform().daemon().name("converter-replies").start(this::readReplies);
    }

    /** The training has the same options and the same class path as a converter, because the JVM would otherwise ignore its cache. */
    static ProcessBuilder command(String main, Path folder, List<String> cacheOptions) {
        var words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms64m", "-Xmx" + HEAP_MIB + "m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData", "-Xlog:disable", "-Djava.awt.headless=true", "-Djava.io.tmpdir=" + folder,
                "-Duser.home=" + folder, "-Duser.timezone=UTC"));
        words.addAll(cacheOptions);
        words.addAll(List.of(main, folder.toString()));
        var builder = new ProcessBuilder(words);
        // The parsers need none of the agent's secrets and options.
        builder.environment().clear();
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    /** The cache may be written while the swarm runs. */
    private static List<String> cacheOptions() {
        var cache = System.getProperty(CACHE_PROPERTY);
        // Compiling at once what was compiled in the training takes longer than it saves.
        return cache != null && Files.isRegularFile(Path.of(cache))
                ? List.of("-XX:AOTCache=" + cache, "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining",
                        "-XX:ArchiveRelocationMode=0")
                : List.of();
    }

    /** A swarm may outlive the TMPDIR of the command that has started it. */
    static Path temporaryFolder() throws IOException {
        return Files.createDirectories(Path.of(System.getProperty("java.io.tmpdir")));
    }

    private void readReplies() {
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                // The JVM prints its own reason for ending there too.
                if (line.startsWith("{")) {
                    replies.add(line);
                }
            }
        } catch (IOException killed) {
            // The end is reported below.
        }
        replies.add(END);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** How long the process is kept while it has no work. */
    Duration idleTimeout() {
        return servesPerson ? IDLE_TIMEOUT_FOR_PERSON : IDLE_TIMEOUT;
    }

    /** Where the last conversion has left its result, if it has one. */
    Path output() {
        return folder.resolve(Conversion.OUTPUT);
    }

    /** After an exception, the process has to be stopped. Throws EOFException if it has ended for an unknown reason, and CancellationException once the result is no longer wanted. */
    Conversion.Reply convert(Conversion.Request request, FileVersion file, BooleanSupplier wanted) throws IOException {
        servesPerson |= request.job() == Conversion.Job.SHOWN_PAGE;
        Files.deleteIfExists(output());
        try (var input = Files.newOutputStream(folder.resolve(Conversion.INPUT))) {
            file.copyTo(input);
        }
        process.getOutputStream().write((Json.write(request) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        try {
            return awaitReply(request.name(), wanted);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    private Conversion.Reply awaitReply(String name, BooleanSupplier wanted) throws IOException, InterruptedException {
        long deadline = AwakeClock.SYSTEM.millis() + TIMEOUT.toMillis();
        while (wanted.getAsBoolean()) {
            var line = replies.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (END.equals(line)) {
                int code = process.waitFor();
                throw code == OUT_OF_MEMORY
                        ? new IOException(name + " needs more than " + HEAP_MIB
                                + " MiB of memory to be read; split it, or check whether it is damaged")
                        : new EOFException(
                                name + " was not read, because the converter has ended with exit code " + code
                                        + "; try again with: swarm task retry");
            } else if (line != null) {
                return Json.read(line, Conversion.Reply.class);
            } else if (AwakeClock.SYSTEM.millis() > deadline) {
                throw new IOException(name + " was not read within " + TIMEOUT.toMinutes()
                        + " minutes; split it, or check whether it is damaged");
            }
        }
        throw new CancellationException();
    }

    void stop() {
        process.destroyForcibly().onExit().join();
        try {
            FileTrees.remove(folder);
        } catch (IOException e) {
            // The system cleans its temporary folder.
        }
    }
}
