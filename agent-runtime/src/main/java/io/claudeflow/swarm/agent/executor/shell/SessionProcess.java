package io.claudeflow.swarm.agent.executor.shell;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A process that leads a new session. The JDK can start one only through two more programs, its helper and setsid, which together take
 * longer than a short script.
 */
final class SessionProcess extends Process {
    private final Glibc.Child child;
    private final CompletableFuture<Integer> exit;

    private SessionProcess(Glibc.Child child) {
        this.child = child;
        exit = CompletableFuture.supplyAsync(() -> Glibc.await(child.pid()), OutputReader.THREADS);
    }

    /** Null: this system cannot do it, or something is wrong with the arguments. The JDK then starts the process, or says what is wrong. */
    static @Nullable SessionProcess start(List<String> command, Map<String, String> variables, Path directory,
            Path input) {
        var environment = new ArrayList<String>(variables.size());
        boolean valid = command.getFirst().startsWith("/") && command.stream().allMatch(word -> word.indexOf('\0') < 0);
        for (var variable : variables.entrySet()) {
            environment.add(variable.getKey() + "=" + variable.getValue());
            valid &= variable.getKey().indexOf('=') < 0 && environment.getLast().indexOf('\0') < 0;
        }
        var child = valid && Glibc.AVAILABLE ? Glibc.spawn(command, environment, directory, input) : null;
        return child == null ? null : new SessionProcess(child);
    }

    @Override
    public long pid() {
        return child.pid();
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    /** Call it once, and close the stream once. */
    @Override
    public InputStream getInputStream() {
        return new Pipe(child.out());
    }

    /** Call it once, and close the stream once. */
    @Override
    public InputStream getErrorStream() {
        return new Pipe(child.err());
    }

    @Override
    public int waitFor() {
        return exit.join();
    }

    @Override
    public boolean isAlive() {
        return !exit.isDone();
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("the process has not ended");
        }
        return exit.join();
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return exit.thenApply(_ -> this);
    }

    @Override
    public void destroy() {
        if (isAlive()) {
            Posix.signalGroup(pid(), Posix.SIGTERM);
        }
    }

    private static final class Pipe extends InputStream {
        private final int descriptor;

        Pipe(int descriptor) {
            this.descriptor = descriptor;
        }

        @Override
        public int read() {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            return length == 0 ? 0 : Glibc.read(descriptor, buffer, offset, length);
        }

        @Override
        public void close() {
            Glibc.close(descriptor);
        }
    }
}
