package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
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
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.jobs.table.results.TableExport;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task items}. */
@Command(name = "items", description = "List every item, subtask, candidate and check of a task with its phase, agent, duration, and result or error. For a task with repositories, list each repository or issue with its task, tokens and pull request.")
public final class TaskItemsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--subtask", paramLabel = "NAME", description = "List only the items of this subtask.")
    private @Nullable String subtask;

    @Option(names = "--phase", paramLabel = "PHASE", description = "List only items, subtasks and repositories in this phase, for example Failed.")
    private @Nullable String phase;

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT|FILE", description = "table, wide (a table without truncation), json, csv (with a column for each field of JSON results), or a .csv, .xlsx or .jsonl file for that table. Default: table, and csv with --explode.")
    private @Nullable String formatOrFile;

    @Mixin
    private ExplodeOption list = new ExplodeOption();
    private Format output = Format.table;

    /** Output formats, spelled as on the command line. */
    enum Format {
        table,
        wide,
        json,
        csv
    }

    public TaskItemsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var terminal = context.terminal();
        var explode = list.explode;
        var target = Objects.requireNonNullElse(formatOrFile, (explode == null ? Format.table : Format.csv).name());
        var file = TableFile.isName(target) ? new TableFile(context.resolve(Path.of(target))) : null;
        output = file != null
                ? Format.csv
                : Stream.of(Format.values())
                        .filter(format -> format.name().equalsIgnoreCase(target))
                        .findFirst()
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "--output is '" + target
                                + "', but has to be table, wide, json, csv, or a .csv, .xlsx or .jsonl file"));
        Usage.require(explode == null || output == Format.csv,
                "--explode needs -o csv, or a .csv, .xlsx or .jsonl file");
        try (var api = where.api(context)) {
            var task = where.named(api, name);
            var resource = task.resource();
            if (resource != null && Templates.hasRepositories(resource)) {
                Usage.require(explode == null, "--explode is for items, and not for repositories");
                Usage.require(file == null, "--output FILE is for items; for repositories use: -o csv > FILE");
                printRepositories(api, task, resource);
                return ExitCode.OK;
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
                    terminal.say(phase == null ? name + " has no subtasks." : "No item is " + phase + ".");
                } else {
                    ItemTable.print(terminal, runs, output == Format.wide);
                }
                if (query().isEmpty() && resource != null && TaskStatus.ofResource(resource).hasCandidates()) {
                    printCandidates(api, task);
                }
            }
        }
        return ExitCode.OK;
    }

    private void printCandidates(KubeApi api, NamedTask task) throws InterruptedException {
        try (var ledger = Services.ledger(api, task)) {
            for (var candidate : Candidate.all(ledger.read())) {
                context.terminal().say(candidate.line());
                candidate.whyNotLine().ifPresent(context.terminal()::say);
            }
        } catch (SwarmException e) {
            // The conversations expire before the table does.
            context.terminal().warn("the details of the candidates cannot be read: " + e.getMessage());
        }
    }

    private void printRepositories(KubeApi api, NamedTask task, KubeObject template) throws InterruptedException {
        if (subtask != null) {
            Templates.refuse(template);
        }
        var terminal = context.terminal();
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
