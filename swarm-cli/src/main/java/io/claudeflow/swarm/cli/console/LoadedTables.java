package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the table that a request of the page names. Any thread may use it, and its calls block. */
final class LoadedTables {
    /** The beginning of the paths of a table. */
    static final String PATH = "/api/{kind}/{name}";

    private final SwarmConnection swarm;
    /** Reading 10,000 rows takes seconds, so a filter or another page uses the last table again. */
    private volatile @Nullable Loaded last;

    /**
     * @param version changes with the status of a SwarmTask and with the corrections of its submitter; empty: the table is read each time
     * @param refusal why this person cannot correct the table; empty: they can
     */
    record Loaded(NamedTask task, String version, ItemResults results, OutputTable table, List<String> warnings,
            String refusal) {}

    LoadedTables(SwarmConnection swarm) {
        this.swarm = swarm;
    }

    /** Changes with the corrections that apply to the table. */
    String versionOfCorrections(Call call) throws InterruptedException {
        return versionOfCorrections(named(call)).orElse("unknown");
    }

    private NamedTask named(Call call) throws InterruptedException {
        var task = swarm.task(call.get("name"));
        return task.resource() != null
                ? task
                : swarm.on(() -> task.withSubmitter(swarm.hivemind()), "hivemind");
    }

    /** Empty: the memory does not answer. Reading the table then warns of that. */
    private Optional<String> versionOfCorrections(NamedTask task) throws InterruptedException {
        try {
            return Optional.of(!TaskCorrections.hasMemory(task) || task.submitter().isEmpty()
                    ? ""
                    : swarm.on(() -> new CorrectionStore(swarm.memory(), task.submitter()).version(), "memory"));
        } catch (SwarmException unreadable) {
            return Optional.empty();
        }
    }

    /** Like {@link #load}, but the table may lack the latest corrections. So the next document or save does not wait until all rows are read again. */
    Loaded loadWithAnyCorrections(Call call) throws InterruptedException {
        var resource = named(call).resource();
        var known = last;
        return known != null && resource != null && known.task().resource() != null
                && known.task().resource().uid().equals(resource.uid())
                && known.version().startsWith(resource.text("metadata.resourceVersion") + " ") ? known : load(call);
    }

    Loaded load(Call call) throws InterruptedException {
        var task = named(call);
        var resource = task.resource();
        var version = resource == null
                ? ""
                : versionOfCorrections(task).map(own -> resource.text("metadata.resourceVersion") + " " + own)
                        .orElse("");
        var known = last;
        if (known == null || version.isEmpty() || !known.task().uid().equals(task.uid())
                || !known.version().equals(version) || !known.warnings().isEmpty()) {
            known = swarm.on(() -> read(task, version), "hivemind", "memory");
            last = known;
        }
        return known;
    }

    private Loaded read(NamedTask task, String version) throws InterruptedException {
        var runs = new ArrayList<JsonNode>();
        swarm.hivemind().each(task.path() + "/items", Map.of(), "items", runs::add);
        var warnings = new ArrayList<String>();
        var results = ResultLoader.corrected(task, Duplicates.of(task.resource()).addTo(runs), swarm::memory,
                warnings::add);
        return new Loaded(task, version, results, ResultTable.of(results), warnings, refusal(task));
    }

    private String refusal(NamedTask task) {
        try {
            TaskCorrections.requireOwn(task, swarm.api().person());
            return "";
        } catch (SwarmException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
