package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.kit.text.ShortText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the output of a command that has failed without the network whether it seems to need the network. */
public final class NetworkNeed {
    /** Names the way to open the network, for the end of a message. */
    public static final String OPTION = "--network or spec.network: true";

    private static final Pattern NO_NETWORK = Pattern.compile(String.join("|",
            // The resolvers of C libraries, and the programs that have words of their own for them.
            "Temporary failure (in name resolution|resolving)", "nodename nor servname", "EAI_AGAIN",
            "getaddrinfo ENOTFOUND", "UnknownHostException", "Could(n't| not) resolve (host|proxy)",
            "unable to resolve host", "could not translate host name", "dial tcp: lookup ", "dns error",
            "[Nn]etwork is unreachable", "ENETUNREACH",
            // Landlock and Seatbelt refuse the connection itself.
            "connect:? (EACCES|EPERM|permission denied|operation not permitted)",
            "new connection: \\[Errno 1?3?]", "urlopen error \\[Errno (1|13)]",
            "(Socket|Connect|Bind)Exception: Permission denied", "Failed to connect to \\S+ port (80|443)\\b",
            // The offline modes of Maven, Gradle, Cargo and uv.
            "in offline mode and", "available for offline mode", "using offline mode \\(--offline\\)",
            "--offline was specified", "in the offline mode", "offline mode \\(via `--offline`\\)",
            "[Nn]etwork (connectivity is|was) disabled",
            // A database of the machine, through its socket file.
            "on socket \"[^\"]*\\.s\\.PGSQL", "Unix domain socket \"[^\"]*\\.s\\.PGSQL",
            "connect to local (MySQL )?server through socket"));
    /** Maven goes on after these lines, for example when it cannot look for a newer snapshot. */
    private static final Pattern PASSING_REMARK = Pattern.compile("\\s*\\[(WARNING|INFO)] ");
    private static final Pattern REFUSED = Pattern
            .compile("(?i)connection (to \\S+ )?refused|ECONNREFUSED|Connect call failed"
                    + "|(Failed to|Unable to|Could not|Cannot|Can't) (\\w+ an? (new )?connection|connect)\\b");
    private static final Pattern PORT = Pattern.compile("(?:[\\w\\]]:|\\bport[ =]|', )(\\d{2,5})\\b");
    private static final Pattern DEPENDENCY_FILE = Pattern.compile("(.*/)?(" + String.join("|",
            "(requirements|constraints)[^/]*\\.(txt|in)", "requirements/[^/]+", "pyproject\\.toml", "setup\\.(py|cfg)",
            "Pipfile", "[^/]+\\.lock", "package(-lock)?\\.json", "pnpm-lock\\.yaml", "go\\.(mod|sum)", "Cargo\\.toml",
            "pom\\.xml", "[^/]+\\.gradle(\\.kts)?", "libs\\.versions\\.toml", "Gemfile", "composer\\.json") + ")");
    private static final String LISTENING = "0A";
    private static final int MAX_QUOTED_CHARS = 200;

    private NetworkNeed() {}

    /**
     * Returns the line that shows the need. A refused connection counts only if the machine has a server on that port, because the command's own server may
     * be what is broken. Blocks briefly.
     */
    public static Optional<String> shownBy(String output) {
        return shownBy(output, REFUSED.matcher(output).find() ? portsOfMachine()::contains : _ -> false);
    }

    static Optional<String> shownBy(String output, IntPredicate machineListensOn) {
        return output.lines()
                .filter(line -> !PASSING_REMARK.matcher(line).lookingAt())
                .filter(line -> NO_NETWORK.matcher(line).find() || REFUSED.matcher(line).find() && PORT.matcher(line)
                        .results()
                        .anyMatch(port -> machineListensOn.test(Integer.parseInt(port.group(1)))))
                .findFirst()
                .map(String::strip)
                .map(line -> ShortText.of(line, MAX_QUOTED_CHARS));
    }

    /** Whether a connection was refused. Many programs do not name the port, so the server may be one of the machine or one of the command. */
    public static boolean metRefusal(String output) {
        return REFUSED.matcher(output).find();
    }

    /** Whether a package manager reads from that file what it has to install. */
    public static boolean listsDependencies(String path) {
        return DEPENDENCY_FILE.matcher(path).matches();
    }

    /** The TCP ports on which the machine's own servers listen. Only Linux lists them, and only there does a sandbox hide these servers. */
    private static Set<Integer> portsOfMachine() {
        var ports = new HashSet<Integer>();
        for (var table : Stream.of("/proc/net/tcp", "/proc/net/tcp6").map(Path::of).toList()) {
            try {
                Files.readAllLines(table)
                        .stream()
                        .map(line -> line.strip().split("\\s+", -1))
                        .filter(fields -> fields[3].equals(LISTENING))
                        .forEach(fields -> ports
                                .add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16)));
            } catch (IOException noSuchTable) {
                // The system has no /proc, or no IPv6.
            }
        }
        return ports;
    }
}
