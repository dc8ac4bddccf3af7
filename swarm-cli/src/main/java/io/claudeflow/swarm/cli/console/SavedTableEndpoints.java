package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.jobs.saved.Document;
import io.claudeflow.swarm.jobs.saved.DropLimits;
import io.claudeflow.swarm.jobs.saved.SavedTable;
import io.claudeflow.swarm.jobs.saved.SavedTables;
import io.claudeflow.swarm.jobs.saved.TableDefinition;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The saved tables: their definitions, their documents and their batches. {@link LoadedTables} reads their rows. */
final class SavedTableEndpoints {
    private static final String PATH = "/api/tables/{id}";

    private final SavedTables tables;

    private record Listed(String path, long size, boolean waiting, boolean failed) {}

    SavedTableEndpoints(SavedTables tables) {
        this.tables = tables;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET /api/tables", _ -> Map.of("tables", tables.list(), "limits", DropLimits.DEFAULT),
                "POST /api/tables", this::create,
                "GET " + PATH, call -> table(call).summary(),
                "POST " + PATH, changing((table, call) -> table.change(definition(call))),
                "DELETE " + PATH, this::delete,
                "GET " + PATH + "/documents", this::documents,
                "DELETE " + PATH + "/documents", changing((table, call) -> table.remove(call.get("path"))),
                "POST " + PATH + "/sample", changing((table, _) -> table.sample()),
                "POST " + PATH + "/run", changing((table, call) -> table.run(maxCost(call))),
                "POST " + PATH + "/stop", changing((table, _) -> table.stop()));
    }

    Map<String, Call.Upload> uploads() {
        return Map.of("PUT " + PATH + "/documents", (call, bytes) -> table(call).add(call.get("path"), bytes));
    }

    private SavedTable table(Call call) {
        return tables.get(call.get("id"));
    }

    private Call.Endpoint changing(BiConsumer<SavedTable, Call> change) {
        return call -> {
            var table = table(call);
            change.accept(table, call);
            return table.summary();
        };
    }

    private Object create(Call call) throws InterruptedException {
        var task = call.field("task");
        return (task == null ? tables.create(definition(call)) : tables.ofTask(task)).summary();
    }

    private Object delete(Call call) {
        table(call).delete();
        return Map.of();
    }

    private Object documents(Call call) {
        return Map.of("documents", table(call).documents()
                .stream()
                .map(one -> new Listed(one.path(), one.size(), one.waits(), one.progress() == Document.Progress.FAILED))
                .toList());
    }

    private static TableDefinition definition(Call call) {
        var body = call.body();
        return new TableDefinition(body.path("name").textValue(), body.path("fields").textValue(),
                body.path("prompt").textValue(), body.path("model").textValue());
    }

    private static @Nullable BigDecimal maxCost(Call call) {
        var amount = call.field("maxCost");
        try {
            return amount == null ? null : new BigDecimal(amount.strip());
        } catch (NumberFormatException e) {
            throw new SwarmException(ErrorCode.INVALID, "The cost limit has to be an amount, such as 2.50.", e);
        }
    }
}
