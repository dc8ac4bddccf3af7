package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.StepMount;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each sandbox of a step a network namespace that has only a loopback. The agent has its usual address there, through a {@link Relay}. Blocks.
 */
final class OwnLoopback implements Closeable {
    private static final Path HOSTS = Path.of("/etc/hosts");
    private static final Path SHOWN_JAR = Path.of("/.swarm-relay");
    /** The first argument is the number of the relay's words, and the command follows them. The relay outlives a SIGTERM to the process group. */
    private static final String START_RELAY = """
            said=$(trap '' TERM; "${@:2:$1}" 2>&1 </dev/null &)
            [[ $said == *%s ]] || { echo "the relay to the agent has not started: ${said##*$'\\n'}" >&2; exit 126; }
            shift $(($1 + 1)); exec "$@"
            """.formatted(Relay.READY);

    private final ServerSocketChannel server;
    private final Path socket;
    private final Path hosts;
    private final int agentPort;

    /** Call it before the step's first command. */
    OwnLoopback(StepFolder folder, int agentPort) throws IOException {
        this.agentPort = agentPort;
        socket = folder.shortRoot().resolve("agent.socket");
        hosts = Files.write(Files.createDirectories(StepMount.layers(folder.root())).resolve("hosts"),
                hosts(Files.exists(HOSTS) ? Files.readAllLines(HOSTS, StandardCharsets.ISO_8859_1) : List.of(),
                        Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst()),
                StandardCharsets.ISO_8859_1);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            server.close();
            throw new IOException("the socket " + socket + " cannot be created: " + e.getMessage(), e);
        }
        Thread.startVirtualThread(new Relay(server, new InetSocketAddress(Relay.LOOPBACK, agentPort)));
    }

    /** Tests bind and connect to the machine's own name, which may otherwise need DNS or stand for an address that the sandbox does not have. */
    static List<String> hosts(List<String> machine, String hostName) {
        return Stream.concat(machine.stream().filter(line -> line.matches("\\s*(127\\.|::1\\s).*")),
                Stream.of(Relay.LOOPBACK + " localhost", Relay.LOOPBACK + " " + hostName)).toList();
    }

    /** The options of bubblewrap. The sandbox also has to show {@link SmallJvm#JAVA_HOME}. */
    List<String> options() {
        var options = new ArrayList<>(
                List.of("--unshare-net", "--ro-bind", SmallJvm.JAR.toString(), SHOWN_JAR.toString()));
        if (Files.exists(HOSTS)) {
            options.addAll(List.of("--ro-bind", hosts.toString(), new HostFiles().real(HOSTS).toString()));
        }
        return options;
    }

    /** The command line inside the sandbox, which starts the relay and then replaces itself with the command. */
    List<String> wrap(List<String> command, Path bash, Path env) {
        var relay = new ArrayList<>(List.of(env.toString(), "-i", "LC_ALL=C.UTF-8"));
        relay.addAll(SmallJvm.command(SHOWN_JAR, Relay.class));
        relay.addAll(List.of(String.valueOf(agentPort), socket.toString()));
        return Stream
                .of(List.of(bash.toString(), "-p", "-c", START_RELAY, "bash", String.valueOf(relay.size())), relay,
                        command)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
