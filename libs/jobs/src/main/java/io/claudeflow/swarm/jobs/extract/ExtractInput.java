package io.claudeflow.swarm.jobs.extract;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.extract.items.DocumentItems;
import io.claudeflow.swarm.jobs.extract.items.ExtractDocuments;
import io.claudeflow.swarm.jobs.extract.items.RowItems;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * What an extract job has read. The items can be submitted until this object is closed. Blocks.
 *
 * @param directory the folder to which the inputs of the request are relative
 * @param question the task that asks the question, without items
 */
record ExtractInput(ExtractRequest request, Path directory, TableItems items, Submission question)
        implements
            Closeable {
    private static final String LABEL = "swarm.claudeflow.io/extract";

    /**
     * Reads the inputs of a request. Throws Invalid.
     *
     * @param limits restricts the task before any file is read for it
     */
    static ExtractInput read(ExtractRequest request, Caller caller, Consumer<TaskRequest.Builder> limits)
            throws InterruptedException, IOException {
        var draft = request.task(caller);
        limits.accept(draft);
        var unlabelled = new Submission(draft.build(), caller);
        var question = unlabelled.with(task -> {
            task.items.reuse = ItemSettings.EXTRACT_PREFIX + unlabelled.questionDigest();
            task.labels = Map.of(LABEL, unlabelled.questionDigest());
        });
        var table = draft.items.rows;
        var items = table == null ? readDocuments(request, caller) : RowItems.read(caller, table, request.sheet());
        try {
            if (table != null) {
                caller.listener().say("items: each row of " + table + "; --each reads it as one document");
            }
            var input = new ExtractInput(request, caller.directory(), items, question);
            input.file(caller).requireRoom(items.rows());
            return input;
        } catch (RuntimeException e) {
            items.close();
            throw e;
        }
    }

    private static TableItems readDocuments(ExtractRequest request, Caller caller) throws IOException {
        var listener = caller.listener();
        var documents = new ExtractDocuments(caller.directory(), caller.resolve(Path.of(request.output())));
        try {
            documents.addAll(request.inputs());
            documents.notices().forEach(listener::warn);
            int count = documents.files().size();
            require(count > 0, "there is no document in " + String.join(", ", request.inputs()));
            require(count > documents.unread().size(), Phrases
                    .printable("no document can be read: " + InputFiles.some(InputFiles.NAMED, documents.unread())));
            var single = count == 1 && !request.each() ? request.inputs().getFirst() : "";
            var hint = single.matches("(?is).*\\.(xls|xlsm|ods)")
                    ? "; for an answer to each of its rows, save it as .xlsx or .csv"
                    : single.matches("(?is).*\\.(json|txt)") ? "; --rows reads the file as a table" : "";
            listener.say("items: " + Phrases.counted(count, "document") + hint);
            return new DocumentItems(documents, listener::warn);
        } catch (RuntimeException e) {
            documents.close();
            throw e;
        }
    }

    TableFile file(Caller caller) {
        return Objects.requireNonNull(question.request().items().outputFile(caller));
    }

    /** Selects the tasks that ask the same question of all their items. */
    String labelSelector() {
        return LABEL + "=" + question.questionDigest();
    }

    /** A digest of the question and of the items, which changes when the question or an item does. */
    String digest() {
        try {
            return Sha256.hex(question.questionDigest() + items.fingerprint());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the copy of the rows cannot be read: " + e, e);
        }
    }

    /** The limits of a task in a swarm with unlimited room. */
    TableItems.Limits widestLimits() {
        return new TableItems.Limits(request.itemsPerTask(), items.maxBytes());
    }

    /** The limits of a task in the runner's swarm. */
    TableItems.Limits limits(JobRunner runner) throws InterruptedException {
        if (items.cut(widestLimits()).stream().mapToLong(TableItems.Part::bytes).sum() <= TableItems.SMALL_BYTES) {
            return new TableItems.Limits(request.itemsPerTask(), 2 * TableItems.SMALL_BYTES);
        }
        var swarm = runner.connect();
        try (var api = swarm.api(); var memory = Services.memory(api, swarm.cluster())) {
            var space = memory.fileSpace();
            return new TableItems.Limits(request.itemsPerTask(),
                    Math.min(items.maxBytes(), TableItems.partBytes(space)));
        }
    }

    boolean fitsOneTask(TableItems.Limits limits) {
        return items.cut(limits).size() == 1;
    }

    /** The only task of a small table, or the task of the first part of a large table. */
    Submission firstTask(TableItems.Limits limits) {
        var parts = items.cut(limits);
        return question.withItems(parts.size() == 1 ? items.all(limits) : items.list(parts.getFirst()));
    }

    @Override
    public void close() throws IOException {
        items.close();
    }
}
