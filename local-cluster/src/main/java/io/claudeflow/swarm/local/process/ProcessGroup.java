package io.claudeflow.swarm.local.process;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.NewSession;
import io.claudeflow.swarm.kit.process.ProcessRecord;
import io.claudeflow.swarm.kit.process.SearchPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A child process in its own session and process group, so that it receives no signals from the terminal and can be killed together with
 * all its children.
 */
public final class ProcessGroup {
    private static final Duration KILL_DEADLINE = Duration.ofSeconds(5);

    private final Process process;

    private ProcessGroup(Process process) {
        this.process = process;
    }

    /**
     * What to start.
     *
     * @param command     program and arguments
     * @param environment the complete environment; nothing is inherited
     * @param directory   the working directory
     * @param output      the file for standard output and error, or null to read them from {@link #output}
     */
    public record Spec(List<String> command, Map<String, String> environment, Path directory, @Nullable Path output) {
        public Spec {
            command = List.copyOf(command);
            environment = Map.copyOf(environment);
        }
    }

    /**
     * Starts the process.
     *
     * @param record the file for pid and start time, for {@link ProcessRecord#endLeftover}
     * @throws SwarmException Unavailable when it cannot be started
     */
    public static ProcessGroup start(Spec spec, SearchPath path, Path record) {
        var command = new ArrayList<>(leader(path));
        command.addAll(spec.command());
        var builder = new ProcessBuilder(command).directory(spec.directory().toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(spec.environment());
        if (spec.output() != null) {
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(spec.output().toFile()));
        }
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        try {
            var started = new ProcessGroup(builder.start());
            started.recordIn(record);
            return started;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "cannot start " + spec.command().getFirst() + ": " + e.getMessage(), e);
        }
    }

    /** Kills the process if that fails, as on a full disk: nobody could stop it later, and it would keep its ports and files. */
    private void recordIn(Path record) throws IOException {
        try {
            ProcessRecord.write(record, process.toHandle());
        } catch (IOException e) {
            kill();
            await(KILL_DEADLINE);
            throw e;
        }
    }

    private static List<String> leader(SearchPath path) {
        return Optional.of(NewSession.prefix(path::find))
                .filter(words -> !words.isEmpty())
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE,
                        "neither setsid nor perl is on the PATH: install util-linux, or use --isolation thread"));
    }

    public long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    /** Standard output and error, merged and unbuffered. */
    public InputStream output() {
        return process.getInputStream();
    }

    /** Calls the listener with the exit code (128 + signal for a killed process), at once if the process has ended, on a JDK thread. */
    public void onExit(IntConsumer listener) {
        var _ = process.onExit().thenAccept(ended -> listener.accept(ended.exitValue()));
    }

    /** Waits; true when the process has ended within that time. */
    public boolean await(Duration time) {
        try {
            return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return !process.isAlive();
        }
    }

    /** Sends SIGTERM to the process itself, not to the group. */
    public void terminate() {
        // Uses the handle, because Process.destroy would also close the output pipe, and so lose the last lines.
        process.toHandle().destroy();
    }

    /** Sends SIGKILL to the whole group. */
    public void kill() {
        ProcessRecord.killGroup(process.pid());
        process.toHandle().destroyForcibly();
    }
}
