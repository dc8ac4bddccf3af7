package io.claudeflow.swarm.sandbox;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Objects;

/**
 * Passes each connection of a server socket on to another address. Two relays connect a sandbox without a network to its agent: one runs as a program
 * in the sandbox and leads from the agent's port to a socket file, and one runs in the agent and leads from that file to the real port.
 *
 * <p>The arguments of the program are the port and the socket file. It uses nothing but the JDK, and no lambdas before it is ready, so that it starts quickly.
 */
record Relay(ServerSocketChannel server, SocketAddress target) implements Runnable {
    /** The program prints this word, and closes its output, once it accepts connections. */
    static final String READY = "ready";
    static final String LOOPBACK = "127.0.0.1";
    private static final int BACKLOG = 1_024;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final long POLL_MILLIS = 200;
    /** These are the first process of the sandbox, which belongs to bubblewrap, and the relay. */
    static final int OWN_PROCESSES = 2;

    /** Ends after the last process of the command, because a process that is being stopped may still store a checkpoint. */
    static void main(String[] arguments) throws IOException, InterruptedException {
        var server = ServerSocketChannel.open()
                .bind(new InetSocketAddress(LOOPBACK, Integer.parseInt(arguments[0])), BACKLOG);
        System.out.print(READY);
        System.out.close();
        System.err.close();
        Thread.ofPlatform().daemon().start(new Relay(server, UnixDomainSocketAddress.of(arguments[1])));
        do {
            Thread.sleep(POLL_MILLIS);
        } while (countProcesses() > OWN_PROCESSES);
    }

    private static int countProcesses() {
        int count = 0;
        for (var name : Objects.requireNonNull(new File("/proc").list())) {
            count += Character.isDigit(name.charAt(0)) ? 1 : 0;
        }
        return count;
    }

    /** Returns when the server socket is closed. */
    @Override
    public void run() {
        try (server) {
            while (true) {
                var client = server.accept();
                Thread.startVirtualThread(() -> pass(client));
            }
        } catch (IOException closed) {
            // The step has ended.
        }
    }

    private void pass(SocketChannel client) {
        try (client; var peer = SocketChannel.open(target)) {
            Thread.startVirtualThread(() -> copy(client, peer));
            // The agent's server closes a connection only as a whole, so the end of its responses is the end of both directions.
            copy(peer, client);
        } catch (IOException refused) {
            // The client sees a connection that is closed without a response.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            try {
                if (to.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
                    to.setOption(StandardSocketOptions.TCP_NODELAY, true);
                }
                while (from.read(buffer.clear()) >= 0) {
                    // A blocking channel writes all bytes.
                    to.write(buffer.flip());
                }
            } finally {
                to.shutdownOutput();
            }
        } catch (IOException broken) {
            // One side has gone, and the other side sees the end of its input.
        }
    }
}
