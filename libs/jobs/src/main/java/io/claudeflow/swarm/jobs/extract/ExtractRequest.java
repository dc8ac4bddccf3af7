package io.claudeflow.swarm.jobs.extract;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.task.JobSource;
import io.claudeflow.swarm.jobs.extract.parts.TableRecord;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a table of answers about documents, or about the rows of a table. A field without a description here is the option of
 * {@code swarm extract} with that name.
 *
 * @param inputs folders, zip files, patterns and files, which are relative to the caller's folder; {@code -} stands for the caller's input
 * @param schema the JSON Schema of an answer, instead of {@code fields}
 * @param output the file for the table, or {@link TableFile#STANDARD_OUTPUT} if the job writes no file
 * @param yes whether a large table runs without a sample and without a question, even if the listener can ask
 * @param itemsPerTask the most items that one task gets
 * @param rules the values of {@code --rule}
 * @param droppedRules the values of {@code --drop-rule}
 */
public record ExtractRequest(List<String> inputs, @Nullable String fields, @Nullable JsonNode schema,
        @Nullable String prompt, String output, @Nullable String explode, boolean split, boolean each, boolean rows,
        @Nullable String sheet, @Nullable Boolean sources, @Nullable BigDecimal maxCost, boolean flex,
        @Nullable Long tokens,
        boolean yes, int itemsPerTask, List<String> rules, List<String> droppedRules) {
    /** This text is part of the key of each kept answer, so a change makes users pay again. */
    private static final String DEFAULT_PROMPT = "Extract the fields from this item. Copy names and codes exactly. Use null for a value that it does not have.";

    public ExtractRequest {
        inputs = List.copyOf(inputs);
        rules = List.copyOf(rules);
        droppedRules = List.copyOf(droppedRules);
        schema = schema == null ? null : schema.deepCopy();
    }

    /** Collects the fields of an {@link ExtractRequest}. One thread uses a builder. */
    public static final class Builder {
        public List<String> inputs = List.of();
        public @Nullable String fields;
        public @Nullable JsonNode schema;
        public @Nullable String prompt;
        public String output = TableFile.STANDARD_OUTPUT;
        public @Nullable String explode;
        public boolean split;
        public boolean each;
        public boolean rows;
        public @Nullable String sheet;
        public @Nullable Boolean sources;
        public @Nullable BigDecimal maxCost;
        public boolean flex;
        public @Nullable Long tokens;
        public boolean yes;
        public int itemsPerTask = ItemList.MAX_ITEMS;
        public List<String> rules = List.of();
        public List<String> droppedRules = List.of();

        public ExtractRequest build() {
            return new ExtractRequest(inputs, fields, schema, prompt, output, explode, split, each, rows, sheet,
                    sources, maxCost, flex, tokens, yes, itemsPerTask, rules, droppedRules);
        }
    }

    /** Returns the task that asks the question, without its items. Throws Invalid. */
    TaskRequest.Builder task(Caller caller) {
        require(!inputs.isEmpty(), "name the documents or the table to read");
        require(itemsPerTask > 0 && itemsPerTask <= ItemList.MAX_ITEMS,
                "--items-per-task needs a number from 1 to " + ItemList.MAX_ITEMS);
        boolean hasSchema = schema != null;
        require(fields != null || hasSchema || prompt != null,
                "say what to extract, as in: --fields 'payer, amount:number, due:date'");
        require(fields == null || !hasSchema, "--fields is a short form of --answer, so give only one of them");
        require(prompt == null || !prompt.isBlank(), "--prompt is empty; give it a text, or leave it out");
        require(!split || fields != null || hasSchema,
                "--split needs the fields of a record, as in: --fields 'invoice number, total:number'");
        var columns = fields == null ? null : ExtractFields.parse(fields);
        boolean isTable = readsRows(caller);
        var request = TaskRequest.ofJob(JobLabel.EXTRACT, Objects.requireNonNullElse(prompt, DEFAULT_PROMPT), tokens);
        request.model.maxCost = maxCost;
        request.model.flex = flex ? Boolean.TRUE : null;
        request.model.schema = columns == null ? schema : columns.schema();
        request.annotations = new HashMap<>(JobSource.annotations(caller.directory(), inputs));
        request.annotations.putAll(GivenRules.annotations(GivenRules.checked(rules, droppedRules,
                Objects.requireNonNullElse(request.model.schema, MissingNode.getInstance()))));
        request.model.split = split;
        request.items.output = output;
        request.items.sheet = sheet;
        request.items.explode = explodedList(columns == null ? List.of() : columns.lists(), caller.listener());
        if (Objects.requireNonNullElse(sources, !isTable && (fields != null || hasSchema))) {
            request.items.sources = true;
        }
        request.items.rows = isTable ? inputs.getFirst() : null;
        request.items.collected = ItemList.of(List.of());
        return request;
    }

    private boolean readsRows(Caller caller) {
        var first = inputs.getFirst();
        var file = caller.resolve(Path.of(first));
        require(!(each && rows), "--each and --rows are opposites, so give only one of them");
        require(!rows || inputs.size() == 1 && !Files.isDirectory(file),
                "--rows takes one file; run the command once for each table");
        boolean isTable = rows || !each && inputs.size() == 1 && (first.equals("-")
                || Files.isRegularFile(file) && first.matches("(?is).*\\.(csv|tsv|xlsx|jsonl|ndjson)"));
        require(sheet == null || isTable, "--sheet needs a single workbook, and does not go with --each");
        return isTable;
    }

    private @Nullable String explodedList(List<String> lists, Listener listener) {
        if (explode != null || lists.isEmpty()) {
            return explode;
        }
        if (lists.size() > 1) {
            listener.say("Each element of " + lists.getFirst()
                    + " gets a row, and each other list gets a sheet of a workbook, or one cell; --explode chooses another");
        }
        return lists.getFirst();
    }

    /** Returns the JSON from which {@link #ofRecord} makes a request for the same table. It is a part of the stored format {@link TableRecord}. */
    ObjectNode recorded(Submission question) {
        var request = question.request();
        var json = JsonNodeFactory.instance.objectNode()
                .put("prompt", question.text())
                .put("rows", request.items().rows() != null)
                .put("sheet", sheet)
                .put("explode", request.items().explode())
                .put("sources", request.items().sources() != null)
                .put("flex", request.model().flex())
                .put("sandbox", request.sandbox() != null);
        inputs.forEach(json.putArray("inputs")::add);
        rules.forEach(rule -> json.withArrayProperty("rules").add(rule));
        droppedRules.forEach(rule -> json.withArrayProperty("droppedRules").add(rule));
        return json.<ObjectNode>set("schema", question.schema()).removeNulls();
    }

    /** Returns that JSON without reading the inputs. Throws Invalid if the request is. */
    public ObjectNode recorded(Caller caller) throws InterruptedException {
        return recorded(new Submission(task(caller).build(), caller));
    }

    /** Returns the request of a table that an earlier process has begun. */
    public static ExtractRequest ofRecord(JsonNode json) {
        return ofRecord(json, json.path("inputs").valueStream().map(JsonNode::asText).toList(), null);
    }

    /** Returns a request that asks the recorded question about other inputs. */
    public static ExtractRequest ofRecord(JsonNode json, List<String> inputs, @Nullable BigDecimal maxCost) {
        var job = new Builder();
        job.inputs = inputs;
        job.maxCost = maxCost;
        job.flex = json.path("flex").asBoolean();
        job.prompt = json.path("prompt").asText();
        job.schema = json.get("schema");
        job.rows = json.path("rows").asBoolean();
        job.each = !job.rows;
        job.sheet = json.path("sheet").textValue();
        job.explode = json.path("explode").textValue();
        job.sources = json.path("sources").asBoolean();
        job.rules = json.path("rules").valueStream().map(JsonNode::asText).toList();
        job.droppedRules = json.path("droppedRules").valueStream().map(JsonNode::asText).toList();
        return job.build();
    }
}
