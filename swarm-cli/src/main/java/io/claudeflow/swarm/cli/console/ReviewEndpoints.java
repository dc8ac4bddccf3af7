package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.jobs.table.layout.ReviewMark;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable.Origin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The marks of a table, the values of one item, and their corrections. Only the list of marks waits for a table that is read again after a save. */
final class ReviewEndpoints {
    private static final int MAX_LINE_CHARS = 2000;

    private final SwarmConnection swarm;
    private final LoadedTables tables;

    /** @param refusal why this person cannot correct the table; empty: they can */
    record Marks(List<ReviewMark> marks, String refusal, List<String> warnings) {}

    /** @param doubts why the item is to check as a whole */
    record Item(int position, String digest, List<ItemAnswer.Value> values, List<String> doubts) {}

    ReviewEndpoints(SwarmConnection swarm, LoadedTables tables) {
        this.swarm = swarm;
        this.tables = tables;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET " + LoadedTables.PATH + "/review", this::marks,
                "GET " + LoadedTables.PATH + "/review/item", this::item,
                "POST " + LoadedTables.PATH + "/review/readings", this::readings,
                "GET " + LoadedTables.PATH + "/corrections",
                call -> Map.of("version", tables.versionOfCorrections(call)),
                "POST " + LoadedTables.PATH + "/corrections", this::correct);
    }

    private Marks marks(Call call) throws InterruptedException {
        var loaded = tables.load(call);
        return new Marks(ReviewMark.all(loaded.results(), loaded.table()), loaded.refusal(), loaded.warnings());
    }

    private Item item(Call call) throws InterruptedException {
        var loaded = tables.loadWithAnyCorrections(call);
        int position = origin(loaded, call.get("item")).run();
        var answer = ItemAnswer.of(loaded.results(), position);
        return new Item(position, answer.digest(), answer.values(), answer.doubts());
    }

    /** Reads the range from {@code start} to {@code end} of a document's {@code line} by the type of a field. */
    private Map<String, List<String>> readings(Call call) throws InterruptedException {
        var line = call.body().path("line").asText();
        int start = call.body().path("start").asInt();
        int end = call.body().path("end").asInt();
        if (start < 0 || end < start || end > line.length() || line.length() > MAX_LINE_CHARS) {
            throw new SwarmException(ErrorCode.INVALID,
                    "start and end have to be within a line of at most " + MAX_LINE_CHARS + " characters");
        }
        var loaded = tables.loadWithAnyCorrections(call);
        var answer = ItemAnswer.of(loaded.results(), origin(loaded, call.body().path("item").asText()).run());
        return Map.of("values", answer.input(call.body().path("pointer").asText()).readings(line, start, end));
    }

    private Map<String, String> correct(Call call) throws InterruptedException {
        var loaded = call.body().path("action").asText().equals("unconfirm")
                ? tables.load(call)
                : tables.loadWithAnyCorrections(call);
        var own = edited(loaded, call.body().path("item").asText(), call.body().path("digest").asText());
        // The store has to know the first of several documents with the same content.
        var positions = loaded.table()
                .origins()
                .stream()
                .filter(one -> one.run() == own.run()
                        || !own.content().isEmpty() && one.content().equals(own.content()))
                .map(Origin::run)
                .distinct()
                .toList();
        var results = loaded.results();
        var edits = ItemAnswer.of(results, own.run()).edits(positions.indexOf(own.run()), call.body());
        // Storing may add to the runs, which other requests are reading.
        var runs = positions.stream().<JsonNode>map(position -> results.runs().get(position).deepCopy()).toList();
        var warnings = new ArrayList<String>();
        var _ = swarm.on(() -> TaskCorrections.store(loaded.task(), results.with(runs, results.typedRows()), edits,
                swarm.memory(), swarm.api().person(), warnings::add), "memory");
        return Map.of("warning", String.join("; ", warnings));
    }

    /** Several subtasks can have the same item, so the digest tells which of their answers the person has seen. */
    static Origin edited(LoadedTables.Loaded loaded, String item, String digest) {
        var tried = new HashSet<Integer>();
        for (var origin : loaded.table().origins()) {
            if (origin.item().equals(item) && tried.add(origin.run())
                    && ItemAnswer.of(loaded.results(), origin.run()).digest().equals(digest)) {
                return origin;
            }
        }
        return origin(loaded, item);
    }

    private static Origin origin(LoadedTables.Loaded loaded, String item) {
        return loaded.table()
                .origins()
                .stream()
                .filter(origin -> origin.item().equals(item))
                .findFirst()
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "the table has no row for " + item));
    }
}
