package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** {@code swarm console} as a process. */
record RunningConsole(Process process, Path log) implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("(http://\\S+)/#code=(\\S+)\n");

    static RunningConsole start(LocalSwarm swarm, String namespace, Path folder) {
        var log = folder.resolve("console.log");
        return new RunningConsole(LocalSwarm
                .swarmCommand(List.of("console", "--kubeconfig", swarm.kubeconfig().toString(), "-n", namespace))
                .startInto(log), log);
    }

    /** Starts the console of a person who has this home folder, and no swarm. */
    static RunningConsole startAt(Path home, Path log) {
        var words = new ArrayList<>(Launch.swarm());
        words.add("console");
        return new RunningConsole(new Command(words, environment(home), home).startInto(log), log);
    }

    static Map<String, String> environment(Path home) {
        return Map.of("HOME", home.toString(), "XDG_STATE_HOME", "", "KUBECONFIG", "", "NO_COLOR", "1");
    }

    /** A script that starts a console, and prints these pages of its API. */
    static String reading(String pages) {
        return "pages='" + pages + "'\n"
                + """
                        set -e; cd "$(mktemp -d)"
                        swarm console >log 2>&1 & trap 'pkill -P $!' EXIT
                        until link=$(grep -om 1 'http://.*#code=.*' log); do kill -0 $!; sleep 1; done
                        url=${link%/#*}
                        auth="Authorization: Bearer $(curl -sSf $url/api/session -d "{\\"code\\": \\"${link#*=}\\"}" | cut -d'"' -f4)"
                        for page in $pages; do curl -sS --fail-with-body -H "$auth" $url/api/$page; done
                        """;
    }

    /** The last link that it has printed. Group 1 is the origin, and group 2 the code. */
    MatchResult link() {
        return Awaitility.await("a link").atMost(Duration.ofMinutes(5)).until(() -> {
            var printed = Files.readString(log);
            assertTrue(process.isAlive(), printed);
            return LINK.matcher(printed).results().toList();
        }, links -> !links.isEmpty()).getLast();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
