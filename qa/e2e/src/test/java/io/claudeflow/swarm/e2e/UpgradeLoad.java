package io.claudeflow.swarm.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Tasks for a swarm of two agents that is being upgraded. Each script reports its start to a server of the test, so a script that runs twice is
 * noticed even if the swarm does not know of it.
 */
final class UpgradeLoad implements AutoCloseable {
    /** One of this many short tasks is a vote, whose script runs on both agents. */
    private static final int VOTE_INTERVAL = 10;
    private static final String WRITE_ENTRY = """
            curl -sSf --retry 60 --retry-delay 1 --retry-all-errors -m 10 -o /dev/null -X PUT -d "$NAME" \
            -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$SWARM_MEMORY_URL/v1/memory/load/$NAME\"""";

    /** The names of the tasks that were created, and of those among them that write an entry with their name. */
    final List<String> tasks = new CopyOnWriteArrayList<>();
    final List<String> entries = new CopyOnWriteArrayList<>();

    private final Function<String, Command.Answer> bash;
    private final HttpServer server;
    private final String address;
    private final ScheduledExecutorService submitter = Executors.newSingleThreadScheduledExecutor();
    private final List<Start> starts = new CopyOnWriteArrayList<>();
    private final AtomicBoolean firstVoterHasAsked = new AtomicBoolean();
    private volatile boolean released;

    /** @param script the name of the task, and for a vote also that of the agent */
    private record Start(String script, long nanos) {}

    /** @param bash runs commands with a kubectl that uses the swarm's namespace */
    UpgradeLoad(Function<String, Command.Answer> bash, InetAddress host) throws IOException {
        this.bash = bash;
        server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        address = "http://" + (host.getHostAddress().contains(":") ? "[%s]" : "%s").formatted(host.getHostAddress())
                + ":" + server.getAddress().getPort();
        server.createContext("/start/", request -> {
            starts.add(new Start(request.getRequestURI().getPath().substring("/start/".length()), System.nanoTime()));
            answer(request, true);
        });
        server.createContext("/job", request -> answer(request, released));
        server.createContext("/vote", request -> answer(request, !firstVoterHasAsked.getAndSet(true) || released));
        server.start();
    }

    private static void answer(HttpExchange request, boolean success) throws IOException {
        request.sendResponseHeaders(success ? 204 : 503, -1);
        request.close();
    }

    /** Creates a Job that runs until {@link #release}, and a vote in which one agent answers at once and the other one only then. */
    void submitLongTasks() {
        var waiting = "until curl -sf -m 10 " + address + "/%s; do sleep 1; done";
        submit("long-job", "execution: job", waiting.formatted("job"));
        submitVote("open-vote", waiting.formatted("vote"));
    }

    /** Creates a short task every two seconds. */
    void startShortTasks() {
        var _ = submitter.scheduleWithFixedDelay(() -> {
            var name = "short-" + tasks.size();
            if (tasks.size() % VOTE_INTERVAL == 0) {
                submitVote(name, "true");
            } else {
                submit(name, "execution: agent", WRITE_ENTRY);
                entries.add(name);
            }
        }, 0, 2, TimeUnit.SECONDS);
    }

    private void submitVote(String name, String work) {
        submit(name, "strategy: consensus\n  consensus: {quorum: 1, deadline: 30m}", work);
    }

    private void submit(String name, String fields, String work) {
        var script = fields.contains("consensus") ? "$NAME/$SWARM_AGENT" : "$NAME";
        tasks.add(name);
        bash.apply("""
                kubectl create -f - <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %1$s}
                spec:
                  %2$s
                  task: |
                    set -e
                    NAME=%1$s
                    curl -sSf -m 60 "%3$s/start/%4$s"
                    %5$s
                    echo done
                END
                """.formatted(name, fields, address, script, work)).ok();
    }

    /** Lets the long tasks end. */
    void release() {
        released = true;
    }

    /** The scripts in the order of their starts. */
    List<String> started() {
        return starts.stream().map(Start::script).toList();
    }

    /** The longest time between the starts of two scripts, from the first short task on. */
    Duration longestPause() {
        var times = starts.stream().dropWhile(start -> !start.script().startsWith("short-")).map(Start::nanos).toList();
        return Duration.ofNanos(Collections
                .max(IntStream.range(1, times.size()).mapToObj(at -> times.get(at) - times.get(at - 1)).toList()));
    }

    /** Creates no further task. */
    void stopShortTasks() {
        submitter.close();
    }

    @Override
    public void close() {
        submitter.close();
        server.stop(0);
    }
}
