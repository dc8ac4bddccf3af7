package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.Part;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.jobs.table.results.TableExport;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the items or the repositories of a task, for {@code swarm task items} and for the MCP server. Blocks.
 *
 * @param subtask only the items of this subtask; null: all items
 * @param phase only the items in this phase; null: all items
 * @param explode the list whose elements become rows; null: as the task was submitted
 * @param file gets the table; null: the table is printed
 */
public record ItemsPrinter(Terminal terminal, Format output, @Nullable String subtask, @Nullable String phase,
        @Nullable String explode, @Nullable TableFile file) {
    /** Output formats, spelled as on the command line. */
    public enum Format {
        table,
        wide,
        json,
        csv
    }

    public void print(KubeApi api, NamedTask task) throws InterruptedException {
        var resource = task.resource();
        if (resource != null && Templates.hasRepositories(resource)) {
            Usage.require(explode == null, "--explode is for items, and not for repositories");
            Usage.require(file == null, "--output FILE is for items; for repositories use: -o csv > FILE");
            printRepositories(api, task, resource);
            return;
        }
        if (output == Format.csv) {
            new TableExport(query(), explode, file).deliver(api, task, new AnswerTable(terminal, false), terminal);
        } else if (output == Format.json) {
            terminal.line(Documents.json(JsonNodeFactory.instance.arrayNode()
                    .addAll(TableParts.whole(api, task, query(), null, terminal).runs())));
            if (query().isEmpty() && terminal.redirected()) {
                Jobs.markCollected(api, task, JobLabel.EXTRACT);
            }
        } else {
            var runs = TableParts.listed(api, task, query(), terminal);
            if (runs.isEmpty()) {
                terminal.say(phase == null ? task.name() + " has no subtasks." : "No item is " + phase + ".");
            } else {
                ItemTable.print(terminal, runs, output == Format.wide);
            }
            if (query().isEmpty() && resource != null && TaskStatus.ofResource(resource).hasCandidates()) {
                printCandidates(api, task);
            }
        }
    }

    private void printCandidates(KubeApi api, NamedTask task) throws InterruptedException {
        try (var ledger = Services.ledger(api, task)) {
            var state = ledger.read();
            Part.all(state).forEach(part -> part.lines().forEach(terminal::say));
            for (var candidate : Candidate.all(state)) {
                terminal.say(candidate.line());
                candidate.whyNotLine().ifPresent(terminal::say);
            }
        } catch (SwarmException e) {
            // The conversations expire before the table does.
            terminal.warn("the details of the candidates cannot be read: " + e.getMessage());
        }
    }

    private void printRepositories(KubeApi api, NamedTask task, KubeObject template) throws InterruptedException {
        if (subtask != null) {
            Templates.refuse(template);
        }
        var table = RepositoryRows.read(api, template).inPhase(phase);
        if (!table.round().name().equals(template.name())) {
            terminal.say("These are the repositories of its last run, " + table.round().name() + ".");
        }
        // Nobody waits for a task that watches issues, so this is where people learn why nothing happens.
        Stream.concat(template.condition("Accepted")
                .filter(accepted -> accepted.status().equals("False"))
                .map(KubeObject.Condition::message)
                .stream(), template.texts("status.warnings").stream())
                .forEach(terminal::warn);
        if (output == Format.json || output == Format.csv) {
            var whole = TaskRuns.whole(api, task, table.rows(), null, terminal).runs();
            if (output == Format.json) {
                terminal.line(Documents.json(JsonNodeFactory.instance.arrayNode().addAll(whole)));
            } else {
                RepositoryTable.csv(new RepositoryRows(table.round(), whole)).forEach(terminal::line);
            }
        } else if (!table.rows().isEmpty()) {
            RepositoryTable.print(terminal, table, output == Format.wide);
        } else if (phase != null) {
            terminal.say("None of its tasks is " + phase + ".");
        } else {
            terminal.say("No issue with the label " + template.text("spec.repositories.issueLabel") + " has a task.");
        }
    }

    private Map<String, String> query() {
        var query = new HashMap<String, String>();
        Optional.ofNullable(subtask).ifPresent(value -> query.put("subtask", value));
        Optional.ofNullable(phase).ifPresent(value -> query.put("phase", Phrases.capitalized(value)));
        return query;
    }
}
