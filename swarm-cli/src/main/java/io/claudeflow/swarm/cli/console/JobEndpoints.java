package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.jobs.retry.RerunCost;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What the page has to know about a job that has ended: what running it again would cost, and how many of its rows are still to check. */
final class JobEndpoints {
    private static final int REMEMBERED_COUNTS = 1_000;

    private final SwarmConnection swarm;
    private final LoadedTables tables;
    /** The tables that were counted, each with its end and the version of the corrections at that time. */
    private final LruCache<String, Boolean> counted = new LruCache<>(REMEMBERED_COUNTS);

    /**
     * One way to run a task again. The fields {@code all} and {@code items} are those of a retry.
     *
     * @param kind {@code unanswered}, {@code to-check} or {@code all}
     * @param count how many items run; 0 for a task without a table
     * @param cost such as "about $0.42"; empty: the task uses no model
     */
    private record Rerun(String kind, long count, String cost, boolean all, List<String> items) {}

    JobEndpoints(SwarmConnection swarm, LoadedTables tables) {
        this.swarm = swarm;
        this.tables = tables;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET " + LoadedTables.PATH + "/reruns", this::reruns, "GET /api/recount", this::recount);
    }

    /** The cheapest way comes first. */
    private List<Rerun> reruns(Call call) throws InterruptedException {
        var task = swarm.task(call.get("name"));
        var cost = task.resource() == null
                ? new RerunCost(List.of(swarm.get("hivemind", task.path())), false)
                : RerunCost.of(TablePart.all(swarm.api(), task.resource()));
        if (call.get("table").isEmpty()) {
            return List.of(new Rerun("all", 0, cost.ofAll().orElse(""), true, List.of()));
        }
        var loaded = tables.load(call);
        var runs = loaded.results().runs();
        long all = runs.stream().filter(JobEndpoints::isItem).count();
        long unanswered = runs.stream().filter(run -> isItem(run) && !isAnswered(run)).count();
        var toCheck = loaded.table()
                .origins()
                .stream()
                .filter(origin -> origin.lookup() == Lookup.TO_CHECK)
                .map(origin -> runs.get(origin.run()))
                .filter(run -> isItem(run) && isAnswered(run))
                .map(run -> run.path("item").asText())
                .distinct()
                .toList();
        var ways = new ArrayList<Rerun>();
        if (unanswered > 0) {
            ways.add(new Rerun("unanswered", unanswered, cost.ofItems(unanswered).orElse(""), false, List.of()));
        }
        long doubtful = unanswered + toCheck.size();
        if (!toCheck.isEmpty()) {
            ways.add(new Rerun("to-check", doubtful, cost.ofItems(doubtful).orElse(""), false, toCheck));
        }
        if (doubtful < all) {
            ways.add(new Rerun("all", all, cost.ofItems(all).orElse(""), true, List.of()));
        }
        return ways;
    }

    /** A duplicate gets the answer of its original, and never runs. */
    private static boolean isItem(JsonNode run) {
        return run.has("item") && !run.has("duplicateOf");
    }

    private static boolean isAnswered(JsonNode run) {
        return run.path("phase").asText().equals("Completed");
    }

    /**
     * A correction also applies to the person's other tables with that document, so their counts in the list become outdated. This counts at most one
     * of the listed tables again, so that the reading stops when the person leaves the list. The new count reaches the page as a change of its task.
     * The parameter {@code tables} has the name and the end of each table, such as {@code a@2026-01-01T12:00:30Z}, separated by commas.
     */
    private Object recount(Call call) throws InterruptedException {
        var person = swarm.api().person();
        var version = swarm.on(() -> new CorrectionStore(swarm.memory(), person).version(), "memory");
        for (var table : call.get("tables").split(",", -1)) {
            var key = table + " " + version;
            if (!version.isEmpty() && counted.find(key).isEmpty()) {
                count(table.replaceFirst("@.*", ""), person);
                counted.put(key, true);
                break;
            }
        }
        return Map.of();
    }

    private void count(String name, String person) throws InterruptedException {
        try {
            var task = swarm.task(name);
            if (task.submitter().equals(person)) {
                var whole = new TaskTables(swarm);
                whole.noteCount(task, ResultTable.of(swarm.on(() -> whole.read(task, _ -> {}), "hivemind", "memory")));
            }
        } catch (SwarmException e) {
            // A table that is gone keeps its last count. After any other failure, the next request tries again.
            if (e.code().blame() != ErrorCode.Blame.USER) {
                throw e;
            }
        }
    }
}
