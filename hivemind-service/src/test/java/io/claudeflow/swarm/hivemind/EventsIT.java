package io.claudeflow.swarm.hivemind;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.vertx.core.Future;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subscribers of {@code GET /v1/events} while tasks run and the leader is killed. */
class EventsIT {
    private static final Pattern EVENT = Pattern
            .compile(
                    "data: \\{\"specversion\":\"1.0\",\"id\":\"([^\"]+)\",\"source\":\"[^\"]+\",\"type\":\"([^\"]+)\"");

    @TempDir
    private Path folder = Path.of("");

    /** Reads like a browser's EventSource, but tries the next replica after a lost connection. */
    private static final class Subscriber implements Runnable {
        final List<String> problems = new CopyOnWriteArrayList<>();
        private final TestSwarm swarm;
        private final String token;
        private final int tasks;
        private int replica;
        private String last = "0-0";
        private EventId previous = new EventId(0, 0);
        private int completed;
        private int events;
        private long digest;

        Subscriber(TestSwarm swarm, int replica, int tasks) {
            this.swarm = swarm;
            this.token = swarm.tokens().ofUser();
            this.replica = replica;
            this.tasks = tasks;
        }

        @Override
        public void run() {
            while (completed < tasks && problems.isEmpty() && !Thread.currentThread().isInterrupted()) {
                try {
                    read(URI.create("http://" + swarm.address(replica++ % 3) + ":" + MeshPorts.GATEWAY + "/v1/events"));
                } catch (IOException e) {
                    LockSupport.parkNanos(100_000_000);
                }
            }
        }

        private void read(URI url) throws IOException {
            var connection = url.toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestProperty("Authorization", "Bearer " + token);
            connection.setRequestProperty("Last-Event-ID", last);
            try (var in = new BufferedReader(
                    new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
                var lines = new ArrayList<String>();
                for (var line = in.readLine(); line != null && completed < tasks; line = in.readLine()) {
                    if (line.isEmpty()) {
                        lines.forEach(this::take);
                        lines.clear();
                        if (completed == tasks) {
                            return;
                        }
                    } else {
                        lines.add(line);
                    }
                }
            }
        }

        private void take(String line) {
            var event = EVENT.matcher(line);
            if (line.startsWith("id: ")) {
                last = line.substring(4);
            } else if (event.lookingAt()) {
                var id = EventId.parse(event.group(1));
                if (!id.isAfter(previous)) {
                    problems.add(id + " after " + previous);
                }
                previous = id;
                events++;
                digest = digest * 31 + line.hashCode();
                completed += event.group(2).equals("swarm.task.completed") ? 1 : 0;
            } else if (!line.equals(":")) {
                problems.add(line);
            }
        }

        String summary() {
            return completed + " completed, " + events + " events, digest " + digest + ", problems " + problems;
        }
    }

    @Test
    void noEventIsLostOrRepeatedWhenTheLeaderIsKilled() throws Exception {
        follow("127.91.39", 10, 1_000);
    }

    @Tag("thorough")
    @Test
    void norWithAHundredSubscribersAndTenThousandTasks() throws Exception {
        follow("127.91.40", 100, 10_000);
    }

    private void follow(String network, int subscriberCount, int tasks) throws Exception {
        try (var swarm = new TestSwarm(folder, network, 3); var stalled = new Socket()) {
            swarm.start(new TimeoutScale(5));
            swarm.trust();
            swarm.declare("demo-coder-0", "demo-coder-1", "demo-coder-2");
            IntStream.range(0, 3)
                    .forEach(n -> swarm.agent("demo-coder-" + n, List.of(n, (n + 1) % 3, (n + 2) % 3),
                            _ -> Outcome.SUCCEEDED));
            stall(swarm, stalled, swarm.address((swarm.leader() + 1) % 3));
            var subscribers = IntStream.range(0, subscriberCount)
                    .mapToObj(n -> new Subscriber(swarm, n, tasks))
                    .toList();
            var threads = subscribers.stream().map(one -> Thread.ofPlatform().daemon().start(one)).toList();
            try {
                await().until(() -> swarm.sum("swarm_hivemind_subscribers", "") == subscriberCount + 1);
                int killed = run(swarm, tasks);
                for (var thread : threads) {
                    thread.join();
                }
                var summary = subscribers.getFirst().summary();
                System.out.println(subscriberCount + " subscribers: " + summary);
                assertTrue(summary.startsWith(tasks + " completed") && summary.endsWith("[]"), summary);
                assertEquals(Set.of(summary),
                        subscribers.stream().map(Subscriber::summary).collect(Collectors.toSet()));

                // The events outlive a restart of every replica.
                swarm.establish();
                swarm.stop((killed + 1) % 3);
                swarm.stop((killed + 2) % 3);
                Future.all(swarm.begin(0), swarm.begin(1), swarm.begin(2)).<Void>mapEmpty().await();
                var late = new Subscriber(swarm, killed + 1, tasks);
                late.run();
                assertEquals(summary, late.summary());
            } finally {
                threads.forEach(Thread::interrupt);
            }
        }
    }

    /** Subscribes, and never reads. */
    private static void stall(TestSwarm swarm, Socket socket, String host) throws IOException {
        try (var caller = new HttpCaller(swarm.tokens().ofUser())) {
            await().until(() -> caller.get(host, "/v1/events?follow=false").status() == 200);
        }
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(host, MeshPorts.GATEWAY));
        socket.getOutputStream()
                .write(("GET /v1/events HTTP/1.1\r\nHost: swarm\r\nAuthorization: Bearer " + swarm.tokens().ofUser()
                        + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Runs the tasks in batches, kills the leader in the middle of one, and returns its ordinal. */
    private static int run(TestSwarm swarm, int tasks) {
        var client = swarm.client(swarm.tokens().ofUser());
        int killed = -1;
        for (int done = 0; done < tasks; done += 500) {
            var batch = IntStream.range(0, 500)
                    .mapToObj(_ -> client.submit("task",
                            Work.newBuilder().setScript("true").build()).finished())
                    .toList();
            if (done == tasks / 2) {
                batch.get(100).await();
                killed = swarm.leader();
                swarm.kill(killed);
            }
            Future.all(batch).<Void>mapEmpty().await();
        }
        return killed;
    }
}
