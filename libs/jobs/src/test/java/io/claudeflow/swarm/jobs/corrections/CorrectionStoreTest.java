package io.claudeflow.swarm.jobs.corrections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CorrectionStoreTest {
    private static final JsonNode ANSWER = Answers
            .read("""
                    {"total": 1.50, "payer": "Zoë", "bills": [{"no": 1, "lines": [{"part": "tea", "price": 1}, {"part": "tea", "price": 2}]}]}""");
    private static final Fields UNTYPED = new Fields() {
        @Override
        public boolean has(String path) {
            return path.startsWith("/note");
        }

        @Override
        public Optional<JsonNode> convert(String path, JsonNode value, JsonNode present) {
            return Optional.of(value);
        }
    };

    private final HeapPages pages = new HeapPages();
    private final CorrectionStore store = new CorrectionStore(pages);

    private static final class HeapPages implements Pages {
        private final TreeMap<Integer, Version> versions = new TreeMap<>();
        private final Map<Integer, String> texts = new HashMap<>();
        private int writes;
        private int allowedWrites = Integer.MAX_VALUE;

        @Override
        public synchronized List<Version> list() {
            return List.copyOf(versions.values());
        }

        @Override
        public synchronized List<String> read(List<Version> pages) {
            return pages.stream().map(page -> text(page.number())).toList();
        }

        String text(int number) {
            return Objects.requireNonNull(texts.get(number));
        }

        @Override
        public synchronized boolean write(Version page, String text) {
            assertTrue(text.getBytes(StandardCharsets.UTF_8).length <= MemoryVariables.MAX_VALUE_BYTES);
            if (writes >= allowedWrites) {
                throw new SwarmException(ErrorCode.UNAVAILABLE, "the memory is away");
            } else if (!versions.getOrDefault(page.number(), Version.ofNew(page.number())).equals(page)) {
                return false;
            }
            versions.put(page.number(), new Version(page.number(), String.valueOf(++writes), true));
            texts.put(page.number(), text);
            return true;
        }
    }

    private static List<Correction> revised(Corrections present, String item, Edit... edits) {
        var revision = new Revision(new Revision.Subject(Sha256.hex(item), item, ANSWER, UNTYPED),
                present.of(Sha256.hex(item)), Instant.parse("2030-01-31T12:00:00Z"), new Tally());
        List.of(edits).forEach(revision::add);
        return revision.corrections();
    }

    private void correct(String item, String pointer, String value) throws InterruptedException {
        store.change(present -> Map.of(Sha256.hex(item),
                revised(present, item, new Edit.Correct(0, pointer, TextNode.valueOf(value)))));
    }

    private JsonNode answer(String item) throws InterruptedException {
        return new CorrectedAnswer(ANSWER, store.read().of(Sha256.hex(item)), UNTYPED).json();
    }

    private static String golden() throws IOException {
        return golden("corrections-1.txt");
    }

    private static String golden(String name) throws IOException {
        try (var file = Objects.requireNonNull(CorrectionStoreTest.class.getResourceAsStream("/golden/" + name))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aPageIsWrittenInTheStoredFormat() throws InterruptedException, IOException {
        store.change(present -> {
            var changes = new HashMap<>(Map.of(Sha256.hex("a.pdf"),
                    revised(present, "a.pdf", new Edit.Correct(0, "/total", Answers.read("2.50")),
                            Edit.confirm(0, "/payer"),
                            new Edit.Correct(0, "/bills/0/lines/1/price", TextNode.valueOf("a\tb\n")))));
            changes.replaceAll((_, own) -> own.stream().map(one -> one.withoutCopy("a.pdf")).toList());
            Lessons.attach(changes, _ -> MissingNode.getInstance(), _ -> Map.of(Sha256.hex("a.pdf"),
                    new Teacher.Lesson("print", Map.of("/total", "after Total", "/payer", "the text"))));
            return changes;
        });

        assertEquals(golden(), pages.text(0));
    }

    @Test
    void theConfirmationOfADuplicateIsStoredWithItsName() throws InterruptedException, IOException {
        var content = Sha256.hex("a.pdf");
        store.change(present -> Map.of(content, revised(present, "a.pdf", Edit.confirm(0, "/payer"))));

        assertEquals(golden("corrections-1-duplicate.txt"), pages.text(0));
        assertEquals(Set.of("a.pdf"), store.read().of(content).getFirst().copies());
    }

    @Test
    void aStoredPageIsAppliedAndARetractedValueTeachesNothing() throws InterruptedException, IOException {
        assertTrue(pages.write(Pages.Version.ofNew(0), golden()));
        assertEquals(
                """
                        {"total":2.50,"payer":"Zoë","bills":[{"no":1,"lines":[{"part":"tea","price":1},{"part":"tea","price":"a\\tb\\n"}]}]}""",
                Answers.text(answer("a.pdf")));
        var outside = store.read().of(Sha256.hex("a.pdf")).getFirst();

        assertEquals(Set.of(outside.id("/total")), store.retract(Set.of(outside.id("/total"), "c-000000000000")));
        assertEquals(Map.of("/payer", "the text"), store.read().taught().getFirst().places());
        assertEquals(Set.of(outside.confirmationId()), store.retract(Set.of(outside.confirmationId())));
        assertEquals(List.of(), store.read().taught());
        assertFalse(pages.text(0).contains("print"));
    }

    @Test
    void aRetractionLeavesOnlyTheDigestOfItsContent() throws InterruptedException, IOException {
        var content = Sha256.hex("a.pdf");
        correct("a.pdf", "/payer", "Ada");
        correct("a.pdf", "/payer", "Bob");
        assertFalse(store.read().hasRetractions(content));

        assertEquals(1, store.retract(Set.of(store.read().of(content).getFirst().id("/payer"))).size());

        assertEquals(golden("corrections-1-retracted.txt"), pages.text(0));
        assertEquals(List.of(), store.read().of(content));
        correct("a.pdf", "/payer", "Eve");
        assertTrue(store.read().hasRetractions(content));
        assertEquals("Eve", answer("a.pdf").path("payer").asText());
    }

    @Test
    void concurrentWritersOfOneRowLoseNothing() throws InterruptedException, ExecutionException {
        try (var writers = Executors.newFixedThreadPool(8)) {
            for (var write : writers.invokeAll(IntStream.range(0, 64).<Callable<Boolean>>mapToObj(at -> () -> {
                correct("a.pdf", "/note" + at, "x");
                return true;
            }).toList())) {
                assertTrue(write.get());
            }
        }

        assertEquals(ANSWER.size() + 64, answer("a.pdf").size());
    }

    @Test
    void manyCorrectionsFillFewPagesAndAChangeWritesOne() throws InterruptedException {
        store.change(present -> {
            var changes = new TreeMap<String, List<Correction>>();
            IntStream.range(0, 10_000)
                    .forEach(at -> changes.put(Sha256.hex("item" + at),
                            revised(present, "item" + at, new Edit.Correct(0, "/total", Answers.read("2")))));
            return changes;
        });
        assertEquals(3, pages.writes);

        correct("item7", "/payer", "Ada");
        correct("item7", "/payer", "Ada");

        assertEquals(4, pages.writes);
        assertEquals(10_000, store.read().contents().size());
    }

    @Test
    void aRowThatOutgrowsItsPageIsNotLostIfItsMoveIsInterrupted() throws InterruptedException {
        var large = "é".repeat(200_000);
        for (var item : List.of("a", "b", "c")) {
            correct(item, "/total", item);
        }
        correct("a", "/payer", large);
        correct("b", "/payer", large);
        pages.allowedWrites = pages.writes + 1;

        assertThrows(SwarmException.class, () -> correct("c", "/payer", large));

        assertEquals(List.of("c", large),
                List.of(answer("c").path("total").asText(), answer("c").path("payer").asText()));
        assertTrue(assertThrows(SwarmException.class, () -> correct("c", "/note", large)).getMessage()
                .contains("too long"));
    }

    @Test
    void aPageThatAnAgentHasCreatedIsIgnored() throws InterruptedException, IOException {
        pages.versions.put(0, new Pages.Version(0, "forged", false));
        pages.texts.put(0, golden());

        correct("a.pdf", "/payer", "Ada");

        assertEquals("1.50 Ada", answer("a.pdf").path("total").asText() + " " + answer("a.pdf").path("payer").asText());
    }

    @Test
    void aPageOfANewerFormatIsNotOverwritten() {
        assertTrue(pages.write(Pages.Version.ofNew(0), "corrections 2\n"));

        assertTrue(assertThrows(SwarmException.class, () -> correct("a", "/payer", "Ada")).getMessage()
                .contains("newer release"));
    }
}
