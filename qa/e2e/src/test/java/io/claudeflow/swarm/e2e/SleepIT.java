package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SIGSTOP of all processes of a local swarm and of its commands, as when a laptop sleeps. */
@Tag("thorough")
class SleepIT {
    /** Longer than the tasks' timeout, every lease, and the minute after which Ratis closes itself by default. */
    private static final Duration SLEEP = Duration.ofSeconds(100);
    private static final String TIMEOUT = "timeout: 90s";

    @ParameterizedTest
    @ValueSource(strings = {"thread", "process"})
    void aSleepCostsNoAttemptAndNoRunningCommand(String isolation, @TempDir Path folder)
            throws IOException {
        var endOfTest = new CompletableFuture<String>();
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", isolation), folder.resolve("data")).up()) {
            var questions = new AtomicInteger();
            // The first answer never arrives, as on a connection that a router has forgotten.
            provider.model = turn -> turn.prompt().contains("SAY answered") && questions.incrementAndGet() == 1
                    ? endOfTest.join()
                    : ScriptedProvider.followPrompt(turn);
            var llm = new LlmSwarm(swarm, "default").apply("""
                    topology: mesh
                    replicas: 1
                    hiveMind: {replicas: 3}
                    memory: {replication: 1}
                    neural: {enabled: false}
                    agentTemplate: {maxConcurrentTasks: 3, llm: %s}""".formatted(provider.llm())).ready();
            var command = "cd " + folder
                    + "; echo started >> %s; until [ -e awake ]; do sleep 0.2; done; echo finished";
            // An agent with a process of its own cannot tell a sleep from a pause of itself alone, and has to kill such a step.
            var onLost = isolation.equals("thread") ? ", retries: {onLost: never}" : "";
            llm.create(LlmSwarm.task("script", TIMEOUT + onLost, command.formatted("script"))
                    + LlmSwarm.task("shell", TIMEOUT + ", executor: llm, tools: [shell], sandbox: false",
                            ScriptedProvider.shell(command.formatted("shell")) + "\nSAY LAST")
                    + LlmSwarm.task("call", TIMEOUT + ", executor: llm", "SAY answered"));
            Awaitility.await("both commands and the call")
                    .until(() -> Files.exists(folder.resolve("script")) && Files.exists(folder.resolve("shell"))
                            && questions.get() == 1);

            pause(swarm);

            assertEquals("answered", LlmSwarm.result(llm.ended("call")));
            Files.createFile(folder.resolve("awake"));
            for (var task : List.of("script", "shell")) {
                assertEquals("finished", LlmSwarm.result(llm.ended(task)), task);
                assertEquals(List.of("started"), Files.readAllLines(folder.resolve(task)), task);
            }
            assertEquals(2, questions.get());
            swarm.tasks().forEach(task -> assertEquals(1, task.at("/status/attempts").asInt(), task::toString));
            assertEquals(List.of(),
                    restarted(swarm).filter(pod -> isolation.equals("thread") || !pod.contains("operator")).toList());
        } finally {
            endOfTest.complete("SAY too late");
        }
    }

    private static void pause(LocalSwarm swarm) {
        var processes = new ArrayList<>(swarm.process().descendants().toList());
        processes.addFirst(swarm.process().toHandle());
        MeshPods.signal("STOP", processes);
        try {
            Awaitility.await().pollDelay(SLEEP).atMost(SLEEP.multipliedBy(2)).until(() -> true);
        } finally {
            MeshPods.signal("CONT", processes);
        }
    }

    private static Stream<String> restarted(LocalSwarm swarm) {
        return swarm.get("/api/v1/pods")
                .path("items")
                .valueStream()
                .filter(pod -> pod.at("/status/containerStatuses/0/restartCount").asInt() > 0)
                .map(pod -> pod.at("/metadata/name").asText());
    }
}
