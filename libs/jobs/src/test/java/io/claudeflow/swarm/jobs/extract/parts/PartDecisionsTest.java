package io.claudeflow.swarm.jobs.extract.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decisions of a table of several parts that need no swarm. */
class PartDecisionsTest {
    private static JsonNode json(String text) throws IOException {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static KubeObject task(String phase, String budget, String usage) throws IOException {
        return new KubeObject(json("{'metadata': {'name': 't-1'}, 'spec': {'budget': " + budget
                + "}, 'status': {'phase': '" + phase + "', 'usage': " + usage + "}}"));
    }

    private static TaskBudget budget(long tokens, String cost) {
        return new TaskBudget(tokens, null, new BigDecimal(cost));
    }

    @Test
    @SuppressWarnings("NullAway") // The watch is never started, so it needs no client.
    void whatADeletedPartHasSpentCountsOnce() throws IOException {
        var part = json("""
                {'metadata': {'uid': 'u', 'labels': {'swarm.claudeflow.io/table': 't'},
                 'annotations': {'swarm.claudeflow.io/part': '1/2'}}, 'status': {'usage': {'calls': 7}}}""");
        try (var watch = new PartWatch(null, "default", "t", _ -> {})) {
            watch.put(new KubeObject(part));
            var _ = watch.list(json("{'items': []}"));
            var _ = watch.event("ADDED", part);
            assertEquals(1, watch.everSeen().size());

            var _ = watch.event("DELETED", part);
            assertEquals(Map.of(), watch.all());
            assertEquals(7, PartSummary.whole(watch.everSeen(), null, 0, 0).number("status.usage.calls", 0));
        }
    }

    @Test
    void anEndedPartGivesBackWhatItHasNotSpentAndARunningOneDoesNot() throws IOException {
        var usage = "{'inputTokens': 90, 'outputTokens': 10, 'cost': 0.25}";
        var limits = "{'tokens': 400, 'cost': 1}";
        var free = new TableBudget(budget(1_000, "3"))
                .without(List.of(task("Completed", limits, usage), task("Running", limits, usage)));

        assertEquals(budget(500, "1.75"), free.total());
        assertEquals(budget(300, "1"), free.share(budget(100, "0.25"), 0.5));
        assertTrue(free.exceeds(budget(499, "1.74")));
        assertFalse(free.exceeds(budget(0, "1.75")));
        assertFalse(free.exceeds(budget(500, "0")));
    }

    @Test
    void theCallsWithAPriceCountAlthoughOthersHaveNone() throws IOException {
        var task = task("Failed", "{'cost': 1}", "{'models': [{'cost': 1.5}, {}]}");
        assertTrue(TableBudget.isSpent(task));
        assertEquals(new TaskBudget(null, null, new BigDecimal("0.5")),
                new TableBudget(new TaskBudget(null, null, BigDecimal.TWO)).without(List.of(task)).total());
    }

    @Test
    void theUsageIsAddedByModel() throws IOException {
        var paid = "'calls': 1, 'inputTokens': 5, 'cost': 0.5, 'costBasis': {'currency': 'USD'}";
        var one = json("{" + paid + ", 'models': [{'model': 'a', " + paid + "}]}");
        var sum = PartSummary.sum(List.of(one, one));
        assertEquals("2 10 1.0 USD 1.0", Stream
                .of("/calls", "/inputTokens", "/cost", "/costBasis/currency", "/models/0/cost")
                .map(field -> String.valueOf(
                        sum.at(field).isBigDecimal() ? (Object) sum.at(field).asDouble() : sum.at(field).asText()))
                .collect(Collectors.joining(" ")));
        assertFalse(PartSummary.sum(List.of(one, json("{'calls': 1}"))).has("cost"), "a call had no price");
    }

    @Test
    void onlyFailuresThatAreNotThoseOfTheItemsStopTheTable() {
        assertTrue(stops(30, at -> at < 10 ? "" : "the swarm's budget is spent (" + at + " were used)"));
        assertFalse(stops(30, at -> at == 25 ? "" : "status 404"));
        assertFalse(stops(30, at -> "in/scan" + at + ".pdf is damaged"));
        assertFalse(stops(2, _ -> "status 404"));
    }

    /** @param failure empty for an item that has completed */
    private static boolean stops(int count, IntFunction<String> failure) {
        return PartFault.of(IntStream.range(0, count)
                .<JsonNode>mapToObj(at -> JsonNodeFactory.instance.objectNode()
                        .put("item", "in/scan" + at + ".pdf")
                        .put("phase", failure.apply(at).isEmpty() ? "Completed" : "Failed")
                        .put("message", failure.apply(at)))
                .toList()).isPresent();
    }

    @Test
    void theStoredRecordOpensAndOnlyItsOwnerCanReadIt(@TempDir Path home) throws IOException {
        JsonNode golden;
        try (var file = Objects
                .requireNonNull(PartDecisionsTest.class.getResourceAsStream("/golden/table-record-1.json"))) {
            golden = Json.read(file.readAllBytes());
        }
        var record = TableRecord.of(golden);
        assertEquals(golden.toString(), record.json().toString());
        var job = ExtractRequest.ofRecord(record.job());
        assertEquals(List.of(List.of("invoices"), true, "lines"),
                Arrays.asList(job.inputs(), job.each(), job.explode()));

        var context = Caller.of(Listener.SILENT, Map.of("HOME", home.toString()), home);
        record.save(context);
        assertEquals(List.of(record), TableRecord.unfinished(context, record.identity()));
        assertEquals(PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(home.resolve(".local/state/swarm/.tables/extract-0a1b2c3d.json")));
        assertEquals(Optional.empty(), TableRecord.find(context, "../.tables/extract-0a1b2c3d"));

        record.with(record.job(), record.budget(), true).save(context);
        assertEquals(List.of(), TableRecord.unfinished(context, record.identity()));
    }
}
