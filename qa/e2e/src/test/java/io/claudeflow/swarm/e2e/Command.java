package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A command as a person types it, with its answer. */
record Command(List<String> words, Map<String, String> environment, Path folder) {
    /** What a command answered. */
    record Answer(List<String> words, int exit, String out, String err) {
        /** This answer, or a failure that shows it whole. */
        Answer ok() {
            if (exit != 0) {
                throw new AssertionError(this);
            }
            return this;
        }

        /** Returns the output if it has these parts, in this order. */
        String inOrder(String... parts) {
            int at = 0;
            for (var part : parts) {
                at = out.indexOf(part, at);
                assertTrue(at >= 0, () -> "'" + part + "' is missing in:\n" + out);
                at += part.length();
            }
            return out;
        }

        @Override
        public String toString() {
            return String.join(" ", words).replaceAll("--enable-native-access\\S* .*\\.jar", "…") + "\nexit code "
                    + exit + "\n--- out\n" + out + "\n--- err\n" + err;
        }
    }

    /** This command with a small file system of its own mounted at a folder, in a mount namespace that ends with the command. */
    Command onAMountOf(Path at, String options) {
        var wrapped = new ArrayList<>(List.of("unshare", "--map-root-user", "--mount", "bash", "-c",
                "mount -t tmpfs -o " + options + " tmpfs \"$0\" && exec \"$@\"", at.toString()));
        wrapped.addAll(words);
        return new Command(wrapped, environment, folder);
    }

    Answer run(Duration deadline, String input) {
        try {
            var process = start(new ProcessBuilder(words));
            var out = new Output(process.getInputStream());
            var err = new Output(process.getErrorStream());
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException brokenPipe) {
                // The command ended without reading: its exit code says what happened.
            }
            if (!endsWithin(deadline, process)) {
                var children = process.descendants().toList();
                var running = children.stream().map(child -> child.info().commandLine().orElse("")).toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                throw new AssertionError("no end within " + deadline + " or the test's own time limit: "
                        + new Answer(words, -1, out.soFar(), err.soFar()) + "\n--- still running\n"
                        + String.join("\n", running));
            }
            return new Answer(words, process.exitValue(), out.whole(), err.whole());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JUnit interrupts a test at its time limit. */
    private static boolean endsWithin(Duration deadline, Process process) {
        try {
            return process.waitFor(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    Answer run() {
        return run(Duration.ofMinutes(2), "");
    }

    /** Starts it and lets it run, its output in a file. */
    Process startInto(Path log) {
        try {
            return start(new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process start(ProcessBuilder builder) throws IOException {
        var merged = new HashMap<>(builder.environment());
        // A test that is about CI sets the variable itself.
        merged.keySet().removeAll(List.of("CI", "TF_BUILD", "TEAMCITY_VERSION", "CODEBUILD_BUILD_ID"));
        // A picture must not make a swarm ask the real hub. A test that needs the models sets this variable itself.
        merged.put("SWARM_RECOGNITION_MODELS", "/no-recognition-models");
        merged.putAll(environment);
        builder.environment().clear();
        builder.environment().putAll(merged);
        return builder.directory(folder.toFile()).start();
    }

    /** Collects what a process writes to one of its streams. */
    private static final class Output {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final CompletableFuture<Void> reading;

        Output(InputStream stream) {
            // A virtual thread that reads a pipe occupies its carrier, which the servers of the test need.
            reading = CompletableFuture.runAsync(() -> {
                try (stream) {
                    stream.transferTo(bytes);
                } catch (IOException closed) {
                    // The process was killed, and its output ends here.
                }
            }, Thread.ofPlatform().daemon()::start);
        }

        String soFar() {
            return bytes.toString(StandardCharsets.UTF_8);
        }

        String whole() {
            reading.join();
            return soFar();
        }
    }
}
