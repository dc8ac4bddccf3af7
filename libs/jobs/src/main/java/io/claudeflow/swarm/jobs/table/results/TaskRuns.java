package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.marks.CorrectedRun;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.table.CellEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the runs of a task from the hive-mind, and their whole results from the shared memory. */
public final class TaskRuns {
    /** The field of the runs of a table whose workbook has edits that could not be stored. */
    static final String UNSTORED = "hasUnstoredEdits";

    private TaskRuns() {}

    /**
     * Returns the whole results, with the corrections of the task's submitter.
     *
     * @param file the file that will get the table. What a person has changed in that file is stored first
     */
    public static ItemResults whole(KubeApi api, NamedTask named, List<JsonNode> runs, @Nullable TableFile file,
            Listener listener) throws InterruptedException {
        var task = withSubmitter(api, named, runs);
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            var results = ResultLoader.uncorrected(task, runs, memory, listener::warn);
            if (file != null && file.isWorkbook()) {
                WorkbookRuns.describe(task, runs, file);
            }
            return correct(api, task, results, memory, file, listener);
        }
    }

    /** Stores what a person has changed in the file, and puts all corrections and marks into the runs. */
    static ItemResults correct(KubeApi api, NamedTask task, ItemResults results, LazyMemory memory,
            @Nullable TableFile file, Listener listener) throws InterruptedException {
        var runs = results.runs();
        var corrections = new TaskCorrections(task, results, memory, listener::warn);
        ItemResults marked;
        if (file != null && file.isWorkbook()) {
            corrections.findAllContents();
            var earlier = file.earlier(runs.stream().map(RunContents::of).collect(Collectors.toSet()),
                    contents -> WorkbookRuns.elements(runs, contents), listener);
            if (!storeEdits(corrections, earlier.edits(), task, api, listener)) {
                for (int at = 0; at < runs.size(); at++) {
                    StoredRuns.changed(runs, at, ((ObjectNode) runs.get(at)).put(UNSTORED, true));
                }
            }
            marked = corrections.applyAndMark(earlier);
            noteRules(api, task, earlier.rules(), listener);
        } else {
            marked = corrections.applyAndMark();
        }
        corrections.summary().forEach(listener::say);
        marked.sums().summary().forEach(listener::say);
        return marked;
    }

    /** Gives the rules of a workbook to all tasks of its table, so that the console and later commands check the sums as the workbook does. */
    private static void noteRules(KubeApi api, NamedTask task, TableRules rules, Listener listener) {
        var resource = task.resource();
        if (resource == null || GivenRules.ofWorkbook(resource).equals(rules)) {
            return;
        }
        try {
            var tasks = new Tasks(api, resource.namespace()).annotating(GivenRules.annotationsOfWorkbook(rules));
            TablePart.all(api, resource).forEach(tasks::annotate);
        } catch (SwarmException e) {
            listener.warn("only the workbook is checked with its rules, because " + task.name() + " cannot keep them: "
                    + e.getMessage());
        }
    }

    /** Stores the edits of a workbook as corrections. Returns false if the shared memory has not accepted them. */
    private static boolean storeEdits(TaskCorrections corrections, List<CellEdit> edits, NamedTask task, KubeApi api,
            Listener listener) throws InterruptedException {
        var storable = edits.stream().filter(TaskCorrections::canStore).toList();
        long others = edits.stream().filter(edit -> edit.changed() && !TaskCorrections.canStore(edit)).count();
        if (others > 0) {
            listener.warn("only the workbook keeps " + Phrases.counted(others, "changed cell")
                    + ", because a correction needs a field and an item whose content is known");
        }
        if (storable.isEmpty()) {
            return true;
        }
        try {
            TaskCorrections.requireMemory(task);
            var stored = corrections.storeCells(storable, api.person());
            if (!stored.isEmpty()) {
                listener.say("Stored from the workbook: " + stored.summary() + ".");
            }
            if (!stored.isEmpty() && !task.submitter().equals(api.person())) {
                listener.warn("the edits of the workbook are stored for the tasks of " + api.person() + ", and "
                        + task.name() + " is not one of them");
            }
            return true;
        } catch (SwarmException e) {
            listener.warn("the edits of the workbook are not stored as corrections yet. They stay in the workbook, and"
                    + " the next command that updates it tries again: " + e.getMessage());
            return false;
        }
    }

    /** Like {@link #whole}, but it returns the runs as they are listed if they have neither sources, rules nor corrections. */
    static List<JsonNode> corrected(KubeApi api, NamedTask named, List<JsonNode> runs, Listener listener)
            throws InterruptedException {
        var task = withSubmitter(api, named, runs);
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            if (runs.stream().noneMatch(run -> run.has("sources")) && GivenRules.of(task.resource()).stated().isEmpty()
                    && GivenRules.ofWorkbook(task.resource()).equals(TableRules.NONE)
                    && TaskCorrections.read(task, runs, memory, listener::warn).isEmpty()) {
                return runs;
            }
            var whole = runs.stream().<JsonNode>map(JsonNode::deepCopy).toList();
            new TaskCorrections(task, ResultLoader.uncorrected(task, whole, memory, listener::warn), memory,
                    listener::warn).applyAndMark().sums().summary().forEach(listener::say);
            return whole;
        }
    }

    static NamedTask withSubmitter(KubeApi api, NamedTask task, List<JsonNode> runs) throws InterruptedException {
        if (task.resource() != null || runs.stream().noneMatch(run -> run.has("item"))) {
            return task;
        }
        try (var hivemind = Services.hivemind(api, task.swarm())) {
            return task.withSubmitter(hivemind);
        }
    }

    /** Whether a person has changed the answer of one of these runs. */
    public static boolean hasCorrections(List<JsonNode> runs) {
        return runs.stream().anyMatch(CorrectedRun::isCorrected);
    }

    /** The items, subtasks, candidates and checks that the query selects. */
    public static List<JsonNode> runs(KubeApi api, NamedTask task, Map<String, String> query)
            throws InterruptedException {
        var runs = new ArrayList<JsonNode>();
        try (var hivemind = Services.hivemind(api, task.swarm())) {
            try {
                hivemind.each(task.path() + "/items", query, "items", runs::add);
            } catch (SwarmException e) {
                // An unknown subtask has the same error code as an unknown task.
                if (task.resource() == null || !e.code().equals(ErrorCode.NOT_FOUND) || isInLedger(hivemind, task)) {
                    throw e;
                }
                throw new SwarmException(ErrorCode.NOT_FOUND, "the hive-mind does not have the steps of " + task.name()
                        + ": it has not been submitted yet, or is not among the last 1,000 tasks that have ended; see: swarm describe swarmtask/"
                        + task.name(), e);
            }
        }
        return Duplicates.of(task.resource()).addTo(runs);
    }

    private static boolean isInLedger(HivemindClient hivemind, NamedTask task) throws InterruptedException {
        try {
            var _ = hivemind.get(task.path());
            return true;
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                return false;
            }
            throw e;
        }
    }

    /** The items that have not completed. Throws Invalid if there are none. */
    public static List<String> unfinishedItems(KubeApi api, NamedTask task) throws InterruptedException {
        Usage.require(!Templates.hasRepositories(task.resource()),
                "--failed is for items; to repeat the repositories that have failed: swarm task retry "
                        + task.name());
        var items = runs(api, task, Map.of()).stream()
                .filter(run -> run.has("item") && !run.has("duplicateOf")
                        && !run.path("phase").asText().equals("Completed"))
                .map(run -> run.path("item").asText())
                .toList();
        Usage.require(!items.isEmpty(), "--failed: no item of " + task.name() + " has failed");
        return items;
    }
}
