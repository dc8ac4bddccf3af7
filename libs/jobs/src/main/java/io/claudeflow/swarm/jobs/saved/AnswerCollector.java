package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.table.results.InterruptedTable;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.jobs.table.runs.StoredField;
import io.claudeflow.swarm.mesh.memory.StoredText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/** Copies the answers of a batch from the swarm into the table's folder, while the batch runs and at its end. One thread uses it, and it blocks. */
final class AnswerCollector {
    private final TableFolder folder;
    private final KubeApi api;
    private final KubeObject cluster;
    /** The versions of the tasks that were read after their end. */
    private final Set<String> finished = new HashSet<>();

    AnswerCollector(TableFolder folder, KubeApi api, KubeObject cluster) {
        this.folder = folder;
        this.api = api;
        this.cluster = cluster;
    }

    /** Stores the new answers and the usage of all parts of a task's table. */
    void collect(KubeObject anyPart) throws InterruptedException {
        var parts = TablePart.all(api, anyPart);
        folder.change((state, _) -> parts.forEach(part -> state.usages.set(part.name(), usage(part))));
        for (var part : parts) {
            var version = part.uid() + " " + part.text("metadata.resourceVersion");
            boolean ended = TaskEnd.of(part).isPresent();
            if (hasBegun(part) && !finished.contains(version)) {
                store(named(part), queued(TaskRuns.runs(api, named(part), Map.of())), ended);
                if (ended) {
                    finished.add(version);
                }
            }
        }
    }

    /** Stores the answers that a suspended task has paid for, and whose pictures it has not read yet. */
    void collectUnchecked(KubeObject part) throws InterruptedException {
        if (hasBegun(part)) {
            var runs = queued(InterruptedTable.waitingRuns(api, named(part)));
            folder.append(log -> log.store(runs, true));
        }
    }

    static JsonNode usage(KubeObject task) {
        return task.json().path("status").optional("usage").orElseGet(JsonNodeFactory.instance::objectNode);
    }

    static boolean isCompleted(JsonNode run) {
        return run.path("phase").asText().equals("Completed");
    }

    /** The hive-mind has no runs of a task that has not begun. */
    private static boolean hasBegun(KubeObject task) {
        return !task.text("status.startedAt").isEmpty();
    }

    private NamedTask named(KubeObject task) {
        return new NamedTask(task.name(), task, cluster);
    }

    private List<JsonNode> queued(List<JsonNode> runs) {
        var queued = folder.read(DocumentLog::queued);
        return runs.stream().filter(run -> isCompleted(run) && queued.contains(run.path("item").asText())).toList();
    }

    /**
     * Stores runs with their whole results, their sources and their texts.
     *
     * @param lastChance whether runs are stored even if the memory lacks a part of them
     */
    void store(NamedTask task, List<JsonNode> runs, boolean lastChance) throws InterruptedException {
        try (var memory = new LazyMemory(() -> Services.memory(api, cluster))) {
            for (var some : runs.stream().gather(Gatherers.windowFixed(MemoryClient.MAX_BATCH)).toList()) {
                storeTexts(some, memory.get());
                var losses = new ArrayList<String>();
                var _ = ResultLoader.uncorrected(task, some, memory, losses::add);
                if (losses.isEmpty()) {
                    some.forEach(StoredField::detach);
                }
                if (losses.isEmpty() || lastChance) {
                    folder.append(log -> log.store(some, false));
                }
            }
        }
    }

    private void storeTexts(List<JsonNode> runs, MemoryClient memory) throws InterruptedException {
        var contents = folder.read(log -> runs.stream()
                .flatMap(run -> log.find(run.path("item").asText()).stream())
                .map(Document::content)
                .distinct()
                .toList());
        try {
            for (var text : memory.texts(StoredText.NAMESPACE, contents).entrySet()) {
                folder.storeText(text.getKey(), text.getValue());
            }
        } catch (IOException e) {
            throw folder.failure(e);
        }
    }
}
