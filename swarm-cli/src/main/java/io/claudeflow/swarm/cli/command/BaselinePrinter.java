package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.task.TaskEnd;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.function.Consumer;

/** Prints how a task's check has ended on the unchanged inputs, as soon as that is known. Used by one thread. */
final class BaselinePrinter implements Consumer<KubeObject> {
    private static final int LAST_LINES = 10;

    private final KubeApi api;
    private final KubeObject swarm;
    private final Terminal terminal;
    private boolean printed;

    BaselinePrinter(KubeApi api, KubeObject swarm, Terminal terminal) {
        this.api = api;
        this.swarm = swarm;
        this.terminal = terminal;
    }

    @Override
    public void accept(KubeObject task) {
        if (printed || task.number("status.attempts", 0) == 0 || task.text("spec.consensus.check.task").isEmpty()
                || task.texts("spec.inputs").isEmpty() || task.text("spec.consensus.baseline").equals("false")) {
            return;
        }
        try (var hivemind = ServiceOptions.hivemind(api, swarm)) {
            var lines = hivemind.get("/v1/decisions/" + task.ledgerUid())
                    .path("baseline")
                    .asText()
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.replaceAll("\\p{Cc}", " "))
                    .toList();
            printed = !lines.isEmpty();
            if (printed) {
                terminal.say(lines.getFirst());
                lines.stream().skip(Math.max(1, lines.size() - LAST_LINES)).forEach(line -> terminal.say("  " + line));
                if (TaskEnd.of(task).isEmpty()) {
                    TaskOutput.warnings(task.json().path("status"), terminal);
                }
            }
        } catch (SwarmException e) {
            // The hive-mind may be changing its leader. The next state of the task tries again.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
