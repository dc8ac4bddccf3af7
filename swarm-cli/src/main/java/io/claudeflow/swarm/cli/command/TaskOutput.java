package io.claudeflow.swarm.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.service.MemoryClient;
import io.claudeflow.swarm.cli.task.NamedTask;
import io.claudeflow.swarm.cli.task.RecordedData;
import io.claudeflow.swarm.cli.task.TaskEnd;
import io.claudeflow.swarm.cli.task.TaskWait;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints the outcome of a SwarmTask that a command has waited for. */
final class TaskOutput {
    private TaskOutput() {}

    /**
     * Prints the result on standard output, and the rest on standard error. Returns the exit code.
     *
     * @param swarm is called only if the result has to be read from the shared memory
     */
    static int print(KubeApi api, Supplier<KubeObject> swarm, KubeObject ended, Terminal terminal)
            throws InterruptedException {
        var end = TaskEnd.of(ended).orElseThrow();
        var result = result(api, swarm, ended, terminal);
        if (!result.isEmpty()) {
            terminal.line(result.stripTrailing());
        }
        warnings(ended.json().path("status"), terminal);
        terminal.say(end.sentence());
        if (end.exitCode() == 0 && RecordedData.of(ended.json().path("status"), DataPiece.Kind.CHANGES).pieces() > 0) {
            terminal.say("To get its changes: swarm task diff " + ended.name() + " | git apply");
        }
        return end.exitCode();
    }

    /** Names a new task, or waits for it and prints its outcome. Returns the exit code. */
    static int submitted(KubeApi api, KubeObject swarm, KubeObject task, boolean wait, @Nullable Duration timeout,
            Terminal terminal) throws InterruptedException {
        if (!wait) {
            terminal.line("swarmtask.swarm.claudeflow.io/" + task.name() + " created");
            return ExitCode.OK;
        }
        terminal.say("swarmtask/" + task.name() + ": submitted");
        return print(api, () -> swarm,
                new TaskWait(api, terminal).observedBy(new BaselinePrinter(api, swarm, terminal))
                        .await(task.namespace(), task.name(), timeout),
                terminal);
    }

    static void warnings(JsonNode status, Terminal terminal) {
        status.path("warnings")
                .forEach(warning -> terminal.say("swarm: warning: " + warning.asText().replaceAll("\\p{Cc}", " ")));
    }

    /** The status has only the beginning and the end of a long result, so that is read from the shared memory. */
    private static String result(KubeApi api, Supplier<KubeObject> swarm, KubeObject task, Terminal terminal)
            throws InterruptedException {
        var shown = task.text("status.result");
        if (!task.text("status.resultTruncated").equals("true")) {
            return shown;
        }
        var reason = "a part of it was not kept";
        var kept = HeadAndTail.name(shown);
        if (kept.isPresent()) {
            try (var memory = new MemoryClient(ServiceOptions.open(api, swarm.get(), "memory", null))) {
                return new String(memory.get(AgentVariables.RESULTS + "/" + kept.get()), StandardCharsets.UTF_8);
            } catch (SwarmException e) {
                reason = "it " + ResultFlaws.lost(String.valueOf(e.getMessage()));
            }
        }
        terminal.say("swarm: warning: this is not the whole result: " + reason);
        return shown;
    }

    /** The items that have not completed. Throws Invalid if there are none. */
    static List<String> unfinishedItems(KubeApi api, NamedTask task) throws InterruptedException {
        var items = new ArrayList<String>();
        try (var hivemind = ServiceOptions.hivemind(api, task.swarm())) {
            hivemind.each(task.path() + "/items", Map.of(), "items", run -> {
                if (run.has("item") && !run.path("phase").asText().equals("Completed")) {
                    items.add(run.path("item").asText());
                }
            });
        }
        if (items.isEmpty()) {
            throw new SwarmException(ErrorCode.INVALID, "--failed: no item of " + task.name() + " has failed");
        }
        return items;
    }
}
