package io.claudeflow.swarm.cli.job;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.submit.MaxCost;
import io.claudeflow.swarm.cli.task.submit.PromptOptions;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.JobSource;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes the job that turns documents or rows into a table, with its defaults. The command, and through it Python, and the MCP server fill its fields. */
public final class ExtractJob {
    /** It is part of the key of each kept answer, so a change makes users pay again. */
    private static final String DEFAULT_PROMPT = "Extract the fields from this item. Copy names and codes exactly. Use null for a value that it does not have.";
    private static final String LABEL = "swarm.claudeflow.io/extract";

    @Parameters(arity = "1..*", paramLabel = "INPUT", description = "Folders, zip files, patterns and files (PDF, scans, office, mail, text) give a row for each document. One .csv, .tsv, .xlsx or .jsonl file gives one for each of its rows.")
    public List<String> inputs = List.of();
    @Option(names = "--fields", paramLabel = "FIELDS", description = "The columns, as NAME or NAME:TYPE. Types: text (default), number, integer, boolean, date, or a choice such as paid|open. A value that the model computes has a type such as 'derived number', and is not looked up. NAME[](FIELDS) is a list, with a row for each element. A missing value stays empty.")
    public @Nullable String fields;
    @Option(names = "--prompt", paramLabel = "TEXT", description = "A question or instructions for each item; - reads standard input.")
    public @Nullable String prompt;
    @Option(names = {"-o",
        "--output"}, paramLabel = "FILE", description = "A .xlsx, .csv or .jsonl file. Default: columns, and CSV in a pipe.")
    public String output = TableFile.STANDARD_OUTPUT;
    @Option(names = "--answer", paramLabel = "FILE", description = "A whole JSON Schema, instead of --fields.")
    public @Nullable String schemaFile;
    @Option(names = "--explode", paramLabel = "FIELD", description = "The list whose elements become rows, or a path such as orders.lines. Default: the first in --fields.")
    public @Nullable String explode;
    @Option(names = "--split", description = "A file has several records, such as invoices, and each gets a row.")
    public boolean split;
    @Option(names = "--each", description = "Read a single table as one document.")
    public boolean each;
    @Option(names = "--rows", description = "Read the file as a table, whatever its name.")
    public boolean rows;
    @Option(names = "--sheet", paramLabel = "NAME", description = "The sheet with the rows. It is needed if several sheets have rows.")
    public @Nullable String sheet;
    @Option(names = "--sources", negatable = true, description = "Mark values that are not in their item. Default: on for the fields of documents.")
    public @Nullable Boolean sources;
    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "What the calls may cost. It replaces the default of --tokens.")
    public @Nullable BigDecimal maxCost;
    @Option(names = "--tokens", paramLabel = "N", description = "The budget in tokens. The default is printed at the start.")
    public @Nullable Long tokens;
    @Option(names = "--items-per-task", hidden = true)
    int itemsPerTask = ItemList.MAX_ITEMS;

    /** The same as {@link #schemaFile}, for a caller that has no file. */
    public @Nullable JsonNode schema;

    /**
     * Reads the inputs. Throws Invalid.
     *
     * @param limits may restrict the request before anything is read for it
     */
    public ExtractInput read(CommandContext context, Consumer<TaskRequest.Builder> limits)
            throws InterruptedException, IOException {
        require(itemsPerTask > 0 && itemsPerTask <= ItemList.MAX_ITEMS,
                "--items-per-task needs a number from 1 to " + ItemList.MAX_ITEMS);
        boolean hasSchema = schemaFile != null || schema != null;
        require(fields != null || hasSchema || prompt != null,
                "say what to extract, as in: --fields 'payer, amount:number, due:date'");
        require(fields == null || !hasSchema, "--fields is a short form of --answer, so give only one of them");
        require(prompt == null || !prompt.isBlank(), "--prompt is empty; give it a text, or leave it out");
        require(!split || fields != null || hasSchema,
                "--split needs the fields of a record, as in: --fields 'invoice number, total:number'");
        var columns = fields == null ? null : ExtractFields.parse(fields);
        boolean isTable = readsRows(context);
        var request = TaskRequest.ofJob(JobLabel.EXTRACT, Objects.requireNonNullElse(prompt, DEFAULT_PROMPT), tokens);
        request.annotations = JobSource.annotations(context.directory(), inputs);
        request.model.maxCost = maxCost;
        request.model.schema = columns != null
                ? columns.schema()
                : schemaFile == null ? schema : PromptOptions.readSchema(schemaFile, context);
        request.model.split = split;
        request.items.output = output;
        request.items.sheet = sheet;
        request.items.explode = explodedList(columns == null ? List.of() : columns.lists(), context.terminal());
        if (Objects.requireNonNullElse(sources, !isTable && (fields != null || hasSchema))) {
            request.items.sources = true;
        }
        request.items.rows = isTable ? inputs.getFirst() : null;
        request.items.collected = ItemList.of(List.of());
        limits.accept(request);
        var question = new Submission(request.build(), context);
        var submission = question.with(task -> {
            task.items.reuse = ItemSettings.EXTRACT_PREFIX + question.questionDigest();
            task.labels = Map.of(LABEL, question.questionDigest());
        });
        var items = isTable ? RowItems.read(context, inputs.getFirst(), sheet) : collect(context);
        try {
            if (isTable) {
                context.terminal().say("items: each row of " + inputs.getFirst() + "; --each reads it as one document");
            }
            Objects.requireNonNull(submission.request().items().outputFile(context)).requireRoom(items.rows());
            return new ExtractInput(this, items, submission);
        } catch (RuntimeException e) {
            items.close();
            throw e;
        }
    }

    /** What {@link #ofRecord} needs to read the same table again, without standard input and without the file of a schema. */
    ObjectNode recorded(Submission question) {
        var request = question.request();
        var json = JsonNodeFactory.instance.objectNode()
                .put("prompt", question.text())
                .put("rows", request.items().rows() != null)
                .put("sheet", sheet)
                .put("explode", request.items().explode())
                .put("sources", request.items().sources() != null)
                .put("sandbox", request.sandbox() != null);
        inputs.forEach(json.putArray("inputs")::add);
        return json.<ObjectNode>set("schema", question.schema()).removeNulls();
    }

    static ExtractJob ofRecord(JsonNode json) {
        var job = new ExtractJob();
        job.inputs = json.path("inputs").valueStream().map(JsonNode::asText).toList();
        job.prompt = json.path("prompt").asText();
        job.schema = json.get("schema");
        job.rows = json.path("rows").asBoolean();
        job.each = !job.rows;
        job.sheet = json.path("sheet").textValue();
        job.explode = json.path("explode").textValue();
        job.sources = json.path("sources").asBoolean();
        return job;
    }

    /** Selects the tasks that ask the same question of all their items. */
    static String labelSelector(Submission submission) {
        return LABEL + "=" + submission.questionDigest();
    }

    private boolean readsRows(CommandContext context) {
        var first = inputs.getFirst();
        var file = context.resolve(Path.of(first));
        require(!(each && rows), "--each and --rows are opposites, so give only one of them");
        require(!rows || inputs.size() == 1 && !Files.isDirectory(file),
                "--rows takes one file; run the command once for each table");
        boolean isTable = rows || !each && inputs.size() == 1 && (first.equals("-")
                || Files.isRegularFile(file) && first.matches("(?is).*\\.(csv|tsv|xlsx|jsonl|ndjson)"));
        require(sheet == null || isTable, "--sheet needs a single workbook, and does not go with --each");
        return isTable;
    }

    private TableItems collect(CommandContext context) throws IOException {
        var documents = new ExtractDocuments(context.directory(), context.resolve(Path.of(output)));
        try {
            return collect(documents, context.terminal());
        } catch (RuntimeException e) {
            documents.close();
            throw e;
        }
    }

    private TableItems collect(ExtractDocuments documents, Terminal terminal) {
        documents.addAll(inputs);
        documents.notices().forEach(terminal::warn);
        int count = documents.files().size();
        require(count > 0, "there is no document in " + String.join(", ", inputs));
        require(count > documents.unread().size(),
                Phrases.printable("no document can be read: " + InputFiles.some(InputFiles.NAMED, documents.unread())));
        var single = count == 1 && !each ? inputs.getFirst() : "";
        var hint = single.matches("(?is).*\\.(xls|xlsm|ods)")
                ? "; for an answer to each of its rows, save it as .xlsx or .csv"
                : single.matches("(?is).*\\.(json|txt)") ? "; --rows reads the file as a table" : "";
        terminal.say("items: " + Phrases.counted(count, "document") + hint);
        return new DocumentItems(documents, terminal::warn);
    }

    private @Nullable String explodedList(List<String> lists, Terminal terminal) {
        if (explode != null || lists.isEmpty()) {
            return explode;
        }
        if (lists.size() > 1) {
            terminal.say("Each element of " + lists.getFirst()
                    + " gets a row, and each other list gets a sheet of a workbook, or one cell; --explode chooses another");
        }
        return lists.getFirst();
    }
}
