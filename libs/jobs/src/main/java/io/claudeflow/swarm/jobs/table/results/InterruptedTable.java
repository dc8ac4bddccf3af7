package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.memory.PendingAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the table of a job that was interrupted while answers were waiting for the recognition of their pictures. Those rows are not checked. The
 * job stays suspended, so the same command checks them later. Blocks.
 *
 * @param cluster the job's SwarmCluster
 * @param unsubmitted gives the items of a part by its number; null if the command does not have the inputs
 */
public record InterruptedTable(KubeObject cluster, TableFile file, @Nullable IntFunction<ItemList> unsubmitted,
        Listener listener) {
    private static final Set<String> ENDED = Set.of("Completed", "Failed", "Cancelled", "Skipped");
    private static final String NOT_RUN = "it has no answer yet, because the job was interrupted";
    private static final String NOT_CHECKED = "not checked: the job was interrupted before the picture was read";

    /** Writes nothing unless an answer is waiting. The task is any task of the job. */
    public void write(KubeApi api, KubeObject task) throws InterruptedException {
        if (file.isStandardOutput()) {
            return;
        }
        var parts = new HashMap<Integer, KubeObject>();
        TablePart.all(api, task).forEach(part -> parts.put(TablePart.of(part).map(TablePart::number).orElse(1), part));
        var open = new HashMap<Integer, List<JsonNode>>();
        boolean waiting = false;
        for (var part : parts.entrySet()) {
            // The hive-mind has no runs of a task that has not begun.
            if (TaskEnd.of(part.getValue()).isEmpty() && part.getValue().json().at("/status/startedAt").isTextual()) {
                var runs = TaskRuns.runs(api, named(part.getValue()), Map.of());
                waiting |= settle(runs, pendingAnswers(api, named(part.getValue()), runs));
                open.put(part.getKey(), runs);
            }
        }
        if (waiting) {
            write(api, task, parts, open);
        }
    }

    /** Returns the open runs of a suspended task, of which those that have an answer are completed and not checked. */
    public static List<JsonNode> waitingRuns(KubeApi api, NamedTask task) throws InterruptedException {
        var runs = TaskRuns.runs(api, task, Map.of()).stream().filter(InterruptedTable::isOpen).toList();
        var _ = settle(runs, pendingAnswers(api, task, runs));
        return runs;
    }

    private void write(KubeApi api, KubeObject task, Map<Integer, KubeObject> parts, Map<Integer, List<JsonNode>> open)
            throws InterruptedException {
        var table = new TableParts(file, listener);
        for (int number = 1; number <= TablePart.of(task).map(TablePart::count).orElse(1); number++) {
            var part = parts.get(number);
            var runs = open.get(number);
            if (part != null && runs != null) {
                table.add(api, named(part), runs, false);
            } else if (part != null && TaskEnd.of(part).isPresent()) {
                table.add(api, named(part));
            } else if (unsubmitted != null) {
                table.addUnrun(unsubmitted.apply(number), NOT_RUN);
            } else {
                return;
            }
        }
        var results = table.results(api);
        var rows = results.table(listener::warn);
        var _ = file.write(rows, WorkbookRuns.storeState(results.runs()),
                task.name() + api.selection(cluster.namespace()), listener);
        listener.say(
                "Its rows whose pictures were not read yet are not checked. To check them needs no call of a model.");
    }

    private NamedTask named(KubeObject task) {
        return new NamedTask(task.name(), task, cluster);
    }

    /** The answers that wait for a recognition, by the paths of their steps. */
    private static Map<String, String> pendingAnswers(KubeApi api, NamedTask task, List<JsonNode> runs)
            throws InterruptedException {
        var steps = new HashMap<String, String>();
        runs.stream()
                .filter(run -> isOpen(run) && run.path("attempts").asInt() > 0)
                .map(run -> run.path("step").asText())
                .forEach(step -> steps.put(PendingAnswer.name(task.uid(), step), step));
        var answers = new ConcurrentHashMap<String, String>();
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            var _ = StoredTexts.in(memory::get)
                    .read(steps.keySet(), (name, text) -> answers.put(steps.get(name), text));
        }
        return answers;
    }

    /** Ends each open run, with its pending answer if it has one. Returns whether one had. */
    private static boolean settle(List<JsonNode> runs, Map<String, String> answers) {
        for (var run : runs) {
            if (run instanceof ObjectNode fields && isOpen(run)) {
                var answer = answers.get(run.path("step").asText());
                if (answer == null) {
                    fields.put("phase", "Cancelled").put("message", NOT_RUN);
                } else {
                    fields.put("phase", "Completed").put("result", answer).remove("message");
                    fields.putObject("sources").put("status", ItemSources.NOT_CHECKED).putObject("values");
                    fields.putArray("warnings").add(NOT_CHECKED);
                }
            }
        }
        return !answers.isEmpty();
    }

    private static boolean isOpen(JsonNode run) {
        return !ENDED.contains(run.path("phase").asText());
    }
}
