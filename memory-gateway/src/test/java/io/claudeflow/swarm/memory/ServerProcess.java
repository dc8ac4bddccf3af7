package io.claudeflow.swarm.memory;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** A real backend server as a process that listens on a loopback address. */
public abstract class ServerProcess implements AutoCloseable {
    public static final String PASSWORD = "secret0123";

    private final List<String> command;
    private final InetSocketAddress address;
    private Process process;

    /** Starts the process; returns when it listens. */
    protected ServerProcess(int port, List<String> command) {
        this("127.0.0.1", port, command);
    }

    /** Starts the process on another loopback address; returns when it listens. */
    protected ServerProcess(String host, int port, List<String> command) {
        this.address = new InetSocketAddress(host, port);
        this.command = command;
        process = run();
    }

    protected static int freePort() {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    protected static Optional<Path> onPath(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private Process run() {
        try {
            // A failed test keeps the logs in this folder.
            var log = Path.of(System.getProperty("test.folder", System.getProperty("java.io.tmpdir")),
                    address.getHostString() + "-" + address.getPort() + ".log");
            var started = begin(new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
            Awaitility.await(command.getFirst()).until(this::answers);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Synchronized, so that no process starts while {@link RedisProcess} writes its program. A process that is just starting inherits the
     * open file for a moment, during which the program cannot be executed ("Text file busy").
     */
    private static synchronized Process begin(ProcessBuilder process) throws IOException {
        return process.start();
    }

    private boolean answers() {
        try (var socket = new Socket()) {
            socket.connect(address, 100);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    public String address() {
        return address.getHostString() + ":" + address.getPort();
    }

    /** Kills the process and starts it again at the same address. */
    public void restart() {
        close();
        process = run();
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    public void end() {
        process.destroy();
        process.onExit().join();
    }

    public boolean running() {
        return process.isAlive();
    }

    /** Stops the process with SIGSTOP: connections stay open, but get no answers. */
    public void freeze() {
        signal("STOP");
    }

    public void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            begin(new ProcessBuilder("/bin/kill", "-" + name, String.valueOf(process.pid()))).onExit().join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
