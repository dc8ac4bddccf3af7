package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.jobs.original.DocumentStore;
import io.claudeflow.swarm.jobs.original.ItemDocument;
import io.claudeflow.swarm.jobs.original.ItemDocuments;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Optional;

/**
 * The document of a table's item. A browser gets only JSON, pictures that the converter has drawn, and the original as a download. No header has a
 * file's name or type.
 */
record DocumentEndpoints(LoadedTables tables, ItemDocuments documents) {
    private static final String PATH = LoadedTables.PATH + "/document";

    Map<String, Call.Endpoint> all() {
        return Map.of("GET " + PATH, call -> json(document(call).form()), //
                "GET " + PATH + "/picture",
                call -> HttpReply.of(200, "image/jpeg", Buffer.buffer(document(call).picture(page(call)))),
                "GET " + PATH + "/words", call -> document(call).words(page(call)), //
                "GET " + PATH + "/original",
                call -> HttpReply.of(200, "application/octet-stream", Buffer.buffer(document(call).content()))
                        .with("Content-Disposition", "attachment"));
    }

    Map<String, Call.Upload> uploads() {
        return Map.of("PUT " + PATH, (call, bytes) -> json(document(call).add(bytes)));
    }

    /** Reading a large table takes seconds, so it is read again only for an item that it lacks. */
    private ItemDocument document(Call call) throws InterruptedException {
        var known = tables.lastLoaded(call).flatMap(loaded -> document(loaded, call));
        return (known.isPresent() ? known : document(tables.load(call), call))
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "This table has no such document."));
    }

    private Optional<ItemDocument> document(LoadedTables.Loaded loaded, Call call) {
        var saved = loaded.saved();
        var store = saved == null ? documents.inputsOf(loaded.task()) : DocumentStore.ofFiles(saved::file);
        return documents.of(store, loaded.results(), call.get("item"), call.get("file"));
    }

    private static int page(Call call) {
        try {
            return Integer.parseInt(call.get("page"));
        } catch (NumberFormatException e) {
            throw new SwarmException(ErrorCode.INVALID, "page: has to be a number", e);
        }
    }

    private static Map<String, Object> json(ItemDocument.Form form) {
        return switch (form) {
            case ItemDocument.Form.Pages(int count) -> Map.of("state", "pages", "pages", count);
            case ItemDocument.Form.Text(var text) -> Map.of("state", "text", "text", text);
            case ItemDocument.Form.Gone(var reason, boolean canAdd) ->
                Map.of("state", "gone", "reason", reason, "canAdd", canAdd);
        };
    }
}
