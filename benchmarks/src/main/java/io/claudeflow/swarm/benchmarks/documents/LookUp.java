package io.claudeflow.swarm.benchmarks.documents;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.source.DerivedColumns;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.MissingRows;
import io.claudeflow.swarm.documents.source.RepeatedRows;
import io.claudeflow.swarm.documents.source.SeveralDocuments;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads lines of JSON with the {@code path} of a PDF, an {@code answer} and its {@code schema}, and prints what the lookup says about each. Those with
 * the same {@code table} are the rows of one table. The argument is a folder that keeps the text of each PDF.
 */
final class LookUp {
    /** @param marked the values that were not found and are in no derived column, and the dates that have two readings */
    record Reply(Set<String> found, Set<String> marked, List<String> derived, List<MissingRows> rows, String several,
            String repeated, boolean pictures, List<String> gaps) {}

    private record Text(List<Passage> pages, List<String> warnings) {}

    private record Row(DerivedColumns.Item item, Reply reply) {}

    void main(String[] arguments) throws IOException {
        var replies = new ArrayList<Reply>();
        var tables = new HashMap<String, List<Row>>();
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            var request = Json.read(line, JsonNode.class);
            var path = request.path("path").asText();
            var text = text(path, Path.of(arguments[0]));
            var pages = text.pages();
            var answer = request.path("answer");
            var schema = request.path("schema");
            var lookup = Lookup.inDocument(answer, schema, pages);
            var reply = new Reply(lookup.found().keySet(), new LinkedHashSet<>(lookup.missing()), new ArrayList<>(),
                    MissingRows.in(answer, schema, pages), SeveralDocuments.doubt(answer, schema, pages).orElse(""),
                    RepeatedRows.doubt(answer, schema, pages).orElse(""), pages.stream().anyMatch(Passage::picture),
                    text.warnings().stream().filter(warning -> Gaps.castsDoubt(warning, answer)).toList());
            reply.marked().addAll(lookup.openDates().keySet());
            replies.add(reply);
            if (request.has("table") && !reply.pictures()) {
                tables.computeIfAbsent(request.path("table").asText(), _ -> new ArrayList<>())
                        .add(new Row(new DerivedColumns.Item(path, answer, reply.found(), Set.copyOf(lookup.missing())),
                                reply));
            }
        }
        tables.values().forEach(LookUp::unmarkDerived);
        replies.forEach(reply -> IO.println(Json.write(reply)));
    }

    private static void unmarkDerived(List<Row> table) {
        for (var column : DerivedColumns.of(table.stream().map(Row::item).toList())) {
            column.unmarked().forEach((row, pointers) -> {
                pointers.forEach(table.get(row).reply().marked()::remove);
                table.get(row).reply().derived().add(column.warning());
            });
        }
    }

    private static Text text(String path, Path texts) throws IOException {
        var file = FileVersion.of(Files.readAllBytes(Path.of(path)));
        var kept = texts.resolve(file.digest() + ".json");
        if (!Files.exists(kept)) {
            var warnings = new ArrayList<String>();
            try (var reader = new DocumentReader(() -> true, warnings::add)) {
                // The known values come from an attachment, so it must not be searched.
                Files.writeString(kept,
                        Json.write(new Text(reader.passages(path, file, new DocumentReader.Options(false, false, 0))
                                .stream()
                                .filter(passage -> passage.file().isEmpty())
                                .toList(), warnings)));
            }
        }
        return Json.read(Files.readString(kept), Text.class);
    }
}
