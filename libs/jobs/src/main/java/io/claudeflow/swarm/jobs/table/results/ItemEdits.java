package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.corrections.Tally;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrections and confirmations that name their items, as those of {@code swarm task correct} do.
 *
 * @param subtask the subtask of the items; null if only one subtask has them
 */
public record ItemEdits(List<EditRequest> requests, @Nullable String subtask) {
    /** Stores the edits for the person who uses the client, and returns what has changed. Blocks, and throws Invalid before anything is stored. */
    public Tally store(KubeApi api, NamedTask named, Listener listener) throws InterruptedException {
        var stored = storeEdits(api, named, listener);
        var resource = named.resource();
        if (!stored.isEmpty() && resource != null && Jobs.kind(resource).isPresent()) {
            try {
                var results = TableParts.whole(api, named, Map.of(), null, Listener.SILENT);
                RowsToCheck.note(api, named, ResultTable.of(results));
            } catch (SwarmException e) {
                listener.warn("the list of jobs does not count these corrections yet: " + e.getMessage());
            }
        }
        return stored;
    }

    private Tally storeEdits(KubeApi api, NamedTask named, Listener listener) throws InterruptedException {
        var items = requests.stream().map(EditRequest::item).collect(Collectors.toSet());
        var ofParts = TablePart.of(named.resource()).isEmpty()
                ? null
                : TableParts.selected(api, named, run -> items.contains(run.path("item").asText()), listener);
        var runs = ofParts != null
                ? ofParts.runs()
                : TaskRuns.runs(api, named, subtask == null ? Map.of() : Map.of("subtask", subtask));
        var task = TaskRuns.withSubmitter(api, named, runs);
        TaskCorrections.requireOwn(task, api.person());
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            var results = ofParts != null ? ofParts : ResultLoader.uncorrected(task, runs, memory, listener::warn);
            return TaskCorrections.store(task, results, edits(task.name(), runs), memory.get(), api.person(),
                    listener::warn);
        }
    }

    private List<Edit> edits(String name, List<JsonNode> runs) {
        var byItem = IntStream.range(0, runs.size())
                .filter(at -> runs.get(at).has("item"))
                .boxed()
                .collect(Collectors.groupingBy(at -> runs.get(at).path("item").asText()));
        var edits = new ArrayList<Edit>();
        for (var request : requests) {
            var found = byItem.getOrDefault(request.item(), List.of());
            var item = Phrases.printable(request.item());
            Usage.require(!found.isEmpty(),
                    request.origin() + name + " has no item " + item + "; see: swarm task items " + name);
            Usage.require(found.size() == 1, request.origin() + "several subtasks have the item " + item
                    + "; choose one with --subtask");
            edits.addAll(request.edits(found.getFirst(), runs.get(found.getFirst())));
        }
        return edits;
    }
}
