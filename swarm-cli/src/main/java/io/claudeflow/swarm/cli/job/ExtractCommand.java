package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.submit.PromptOptions;
import io.claudeflow.swarm.cli.task.submit.TableOptions;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.extract.ExtractOutcome;
import io.claudeflow.swarm.jobs.extract.ExtractReport;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm extract}. */
@Command(name = "extract", sortOptions = false, customSynopsis = "swarm extract INPUT… --fields FIELDS [OPTIONS]", description = {
    "Turn documents, or the rows of a table, into a table of answers.",
    "Answers are kept for 100 days, so the same command again pays only for what is new or has failed.", "",
    "  swarm extract invoices/ --fields 'payer, amount:number, due:date' --output invoices.xlsx",
    "  swarm extract 'scans/**/*.pdf' --fields 'status:paid|open, lines[](part, amount:number)'",
    "  swarm extract reviews.csv --fields 'happy:boolean' --prompt 'Is this customer happy?'"}, exitCodeList = {
        "0:every item has its answer", "1:an item has failed, and the table has the others",
        "other:as for 'swarm task submit', which also has the rarer options"})
public final class ExtractCommand implements Callable<Integer> {
    private final CommandContext context;
    @Parameters(arity = "1..*", paramLabel = "INPUT", description = "Folders, zip files, patterns and files (PDF, scans, office, mail, text) give a row for each document. One .csv, .tsv, .xlsx or .jsonl file gives one for each of its rows.")
    private List<String> inputs = List.of();
    @Option(names = "--fields", paramLabel = "FIELDS", description = "The columns, as NAME or NAME:TYPE. Types: text (default), number, integer, boolean, date, or a choice such as paid|open. A value that the model computes has a type such as 'derived number', and is not looked up. NAME[](FIELDS) is a list, with a row for each element. A missing value stays empty.")
    private @Nullable String fields;
    @Option(names = "--rule", paramLabel = "RULE", description = "A sum that has to add up, such as 'net + tax = total' or 'sum(lines.amount) = net'. Repeatable. The rules that most documents follow are found without it.")
    private List<String> rules = new ArrayList<>();

    @Option(names = "--drop-rule", paramLabel = "RULE", description = "Do not check this rule. A workbook remembers that. Repeatable.")
    private List<String> droppedRules = new ArrayList<>();

    @Option(names = "--split", description = "A file has several records, such as invoices, and each gets a row.")
    private boolean split;
    @Option(names = "--each", description = "Read a single table as one document.")
    private boolean each;
    @Option(names = "--rows", description = "Read the file as a table, whatever its name.")
    private boolean rows;
    @Option(names = "--items-per-task", hidden = true)
    private int itemsPerTask = ItemList.MAX_ITEMS;
    @Option(names = {"-y", "--yes"}, description = "With more than 100 items, skip the sample and the question.")
    private boolean yes;
    @Mixin
    private PromptOptions prompt = new PromptOptions();
    @Mixin
    private TableOptions table = new TableOptions();
    @Mixin
    private JobOptions options = new JobOptions();

    public ExtractCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        var terminal = context.terminal();
        var request = request();
        try (var runner = options.runner(context); var job = ExtractJob.of(request, context)) {
            if (options.dryRun) {
                options.preview(job.firstTask(), terminal);
                if (job.leastTasks() > 1) {
                    terminal.say("It is the first of at least " + job.leastTasks() + " tasks, which share one budget.");
                }
                return ExitCode.OK;
            }
            var ending = new WaitCommand(context).with("--output",
                    request.output().equals(TableFile.STANDARD_OUTPUT) ? null : table.output.path());
            runner.jobs().hint(task -> options.waitCommand(task, ending, context));
            return switch (job.run(runner, new AnswerTable(terminal, true), options.waitTimeout.limit)) {
                case ExtractOutcome.Ended ended ->
                    options.finish(ExtractReport.of(ended, terminal.warnings()), context);
                case ExtractOutcome.Declined declined -> declined.exitCode();
            };
        }
    }

    private ExtractRequest request() {
        var request = new ExtractRequest.Builder();
        request.inputs = inputs;
        request.fields = fields;
        request.rules = rules;
        request.droppedRules = droppedRules;
        request.split = split;
        request.each = each;
        request.rows = rows;
        request.itemsPerTask = itemsPerTask;
        request.yes = yes;
        request.prompt = prompt.text(null, context);
        request.tokens = prompt.budget.tokens;
        request.maxCost = prompt.budget.maxCost;
        request.flex = Boolean.TRUE.equals(prompt.budget.flex);
        request.schema = table.readSchema(context);
        request.output = Objects.requireNonNullElse(table.output.file, TableFile.STANDARD_OUTPUT);
        request.explode = table.list.explode;
        request.sheet = table.sheet;
        request.sources = table.sources;
        return request.build();
    }
}
