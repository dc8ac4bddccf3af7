package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.JobSource;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.extract.parts.PartSummary;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Fills a new saved table from the tasks of a {@code swarm extract} that has ended. One thread uses it, and it blocks. */
final class TaskImport {
    private final TableFolder folder;
    private final KubeApi api;

    TaskImport(TableFolder folder, KubeApi api) {
        this.folder = folder;
        this.api = api;
    }

    /** Returns the parts of the task's table. Throws Invalid if no saved table can go on with it. */
    static List<NamedTask> parts(KubeApi api, NamedTask task) {
        var resource = task.resource();
        Usage.require(
                resource != null && Jobs.kind(resource).filter(JobLabel.EXTRACT::equals).isPresent()
                        && !resource.text("spec.each.pattern").isEmpty()
                        && resource.json().at("/spec/subtasks/0/answer").isObject(),
                "Documents can be added only to a table with columns that was made from documents.");
        TaskCorrections.requireOwn(task, api.person());
        var parts = TablePart.all(api, Objects.requireNonNull(resource));
        Usage.require(parts.stream().allMatch(part -> TaskEnd.of(part).isPresent()),
                "This table is still being made. Wait for its end, or cancel it.");
        return parts.stream().map(part -> new NamedTask(part.name(), part, task.swarm())).toList();
    }

    void fill(List<NamedTask> parts) throws InterruptedException, IOException {
        var state = definition(Objects.requireNonNull(parts.getFirst().resource()));
        var usages = new ArrayList<JsonNode>();
        for (var part : parts) {
            copy(part);
            usages.add(AnswerCollector.usage(Objects.requireNonNull(part.resource())));
        }
        state.usages.set(state.origin, PartSummary.sum(usages));
        folder.append(log -> log.queue(List.of(), false));
        folder.save(state);
    }

    private static TableState definition(KubeObject task) {
        var state = new TableState();
        var step = task.json().at("/spec/subtasks/0");
        var source = JobSource.of(task).orElse(task.name());
        state.name = source.substring(source.lastIndexOf('/') + 1);
        state.origin = task.name();
        state.prompt = step.path("task").asText();
        state.fields = step.at("/answer/properties")
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        state.models = task.texts("spec.languageModels");
        state.question.put("prompt", state.prompt)
                .put("sources", task.json().at("/spec/each/sources").asBoolean())
                .set("schema", step.path("answer"));
        if (Explode.of(task).given()) {
            state.question.put("explode", Explode.of(task).field());
        }
        // A workbook has the rules of the task's options, and those of earlier commands.
        var rules = GivenRules.ofWorkbook(task).equals(TableRules.NONE)
                ? GivenRules.of(task)
                : GivenRules.ofWorkbook(task);
        rules.stated().forEach(state.question.putArray("rules")::add);
        rules.dropped().forEach(state.question.putArray("droppedRules")::add);
        return state;
    }

    private void copy(NamedTask part) throws InterruptedException, IOException {
        var runs = TaskRuns.runs(api, part, Map.of()).stream().filter(run -> run.has("item")).toList();
        List<JsonNode> rows;
        try (var memory = Services.memory(api, part.swarm())) {
            try {
                rows = RunContents.read(memory,
                        Objects.requireNonNull(part.resource()).json().at("/spec/inputs/0/upload").asText(),
                        files -> addDocuments(runs, files));
            } catch (FileNotFoundException evicted) {
                RunContents.complete(part, runs, () -> memory);
                rows = addDocuments(runs, Map.of());
            }
        }
        new AnswerCollector(folder, api, part.swarm()).store(part, rows, true);
    }

    /** Returns the runs that give rows, with the paths of their documents. A document without an answer and without its file is left out. */
    private List<JsonNode> addDocuments(List<JsonNode> runs, Map<String, FileVersion> files) throws IOException {
        var rows = new ArrayList<JsonNode>();
        for (var run : runs) {
            var file = files.get(run.path("duplicateOf").asText(run.path("item").asText()));
            boolean answered = AnswerCollector.isCompleted(run);
            if (!answered && (file == null || run.has("duplicateOf"))) {
                continue;
            }
            var content = file == null ? RunContents.of(run) : file.digest();
            var path = folder.write(log -> {
                var free = log.freePath(run.path("item").asText());
                if (file != null && log.pathOf(content).isEmpty()) {
                    folder.place(folder.incoming(file), free);
                }
                log.add(free, file == null ? 0 : file.size(), content);
                return free;
            });
            var row = run.<ObjectNode>deepCopy().put("item", path);
            if (answered) {
                rows.add(row);
            } else if (run.path("phase").asText().equals("Failed") && !run.has("spentBudget")) {
                rows.add(BatchEnd.failure(row));
            }
        }
        return rows;
    }
}
