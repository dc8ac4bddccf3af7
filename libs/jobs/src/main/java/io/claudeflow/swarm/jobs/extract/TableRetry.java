package io.claudeflow.swarm.jobs.extract;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.extract.parts.PartLoop;
import io.claudeflow.swarm.jobs.extract.parts.TableBudget;
import io.claudeflow.swarm.jobs.retry.TaskRetry;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code swarm task retry} for a table of several parts. The parts take turns, so the command always waits. Blocks. */
public final class TableRetry {
    private TableRetry() {}

    /**
     * Returns the exit code.
     *
     * @param file gets the table; null: the table is not delivered
     * @param recipient gets the table if the file is {@link TableFile#NONE}
     */
    public static int run(Caller caller, JobSwarm swarm, KubeObject part, TaskRetry retry, @Nullable TableFile file,
            TableRecipient recipient) throws InterruptedException, IOException {
        Usage.require(
                retry.manifest() == null && retry.corrections().isEmpty() && retry.parameters().isEmpty()
                        && retry.repairs() == null,
                part.name()
                        + " is one part of a table, and all its parts ask the same question in the same tier; to change that, run swarm extract again, which pays for no kept answer");
        boolean whole = retry.all() || retry.items().isEmpty();
        var chosen = whole ? Map.<Integer, List<String>>of() : partsOf(retry.items(), swarm, part);
        if (whole) {
            TablePart.all(swarm.api(), part).forEach(task -> TablePart.markCancelled(swarm.api(), task, false));
        }
        try (var table = TableJob.open(caller, swarm, part, true, whole || file != null)) {
            var loop = table.loop();
            var limits = TableBudget.read(retry.budget());
            if (!limits.equals(TaskBudget.NONE)) {
                table.changeBudget(limits);
            }
            var turns = retry.budget().deepCopy().retain("turns");
            int count = 0;
            for (var task : loop.tasks().entrySet()) {
                var items = chosen.getOrDefault(task.getKey(), List.of());
                if (retry.all() || !items.isEmpty() || whole && PartLoop.isUnfinished(task.getValue())) {
                    Usage.require(TaskEnd.of(task.getValue()).isPresent() || TablePart.isCancelled(task.getValue()),
                            "swarmtask/" + task.getValue().name() + " has not ended");
                    loop.retry(task.getKey(), new TaskRetry(retry.all(), Map.of(), turns, Map.of(), null, null, items));
                    count++;
                }
            }
            int parts = TablePart.of(part).orElseThrow().count();
            Usage.require(
                    count > 0 || !loop.tasks().values().stream().allMatch(task -> TaskEnd.of(task).isPresent())
                            || loop.tasks().size() < parts,
                    "all " + parts + " parts of the table have completed; --item or --all runs items again");
            if (!whole) {
                loop.onlyRetry();
            }
            caller.listener()
                    .say("The table of " + part.name() + " runs again for "
                            + (retry.all()
                                    ? "all items"
                                    : whole
                                            ? "the items without an answer"
                                            : String.join(", ", retry.items())
                                                    + ", and for the failed items of the same task")
                            + ". It has " + parts + " parts, so this command waits.");
            return file == null
                    ? await(caller, swarm, loop, part, chosen)
                    : table.finish(file, recipient, null).exitCode();
        }
    }

    private static int await(Caller caller, JobSwarm swarm, PartLoop loop, KubeObject part,
            Map<Integer, List<String>> chosen)
            throws InterruptedException {
        var unfinished = new ArrayList<Integer>();
        loop.run((number, task, _) -> {
            if ((chosen.isEmpty() || chosen.containsKey(number)) && (task == null || PartLoop.isUnfinished(task))) {
                unfinished.add(number);
            }
        }, null);
        var stop = loop.stop();
        caller.listener()
                .say((stop != null
                        ? Phrases.printable("The retry has stopped, because " + stop.message())
                        : unfinished.isEmpty()
                                ? "The retry is complete"
                                : "Items have failed in " + Phrases.counted(unfinished.size(), "part"))
                        + ". To get the table: swarm task items " + swarm.selected(part.name()) + " --output FILE");
        return unfinished.isEmpty() && stop == null ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Returns the items by the numbers of their parts. Throws Invalid if no task has one of them. */
    private static Map<Integer, List<String>> partsOf(List<String> items, JobSwarm swarm, KubeObject part) {
        var found = new HashMap<Integer, List<String>>();
        var missing = new LinkedHashSet<>(items);
        for (var task : TablePart.all(swarm.api(), part)) {
            var own = task.json()
                    .at("/spec/subtasks/0/items")
                    .valueStream()
                    .map(JsonNode::asText)
                    .collect(Collectors.toSet());
            var duplicates = Duplicates.of(task);
            for (var item : items) {
                if (own.contains(duplicates.item(item)) || own.contains(item.replaceFirst("^each/", ""))) {
                    found.computeIfAbsent(TablePart.of(task).orElseThrow().number(), _ -> new ArrayList<>()).add(item);
                    missing.remove(item);
                }
            }
        }
        Usage.require(missing.isEmpty(),
                "--item: no task of the table has " + Phrases.printable(String.join(", ", missing))
                        + "; see: swarm task items " + swarm.selected(part.name()));
        return found;
    }
}
