package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.codec.v1.EntryRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bytes of any earlier release must always be read to the same value. With {@code -Dgolden.write=true} missing files are written; an
 * existing one is never changed.
 */
class GoldenTest {
    private static final StepKey FIRST = new StepKey("t", "", 1);
    private static final LedgerEntry LLM_ENTRY = new LedgerEntry(5, 1, 1, 1, 1, List.of(
            new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
            Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder()
                    .executor("llm")
                    .script("ask")
                    .llm(new LlmSettings(List.of("docs"), List.of("docs.delete"), "{}", 1_000L, 7, List.of(), null))
                    .build()),
            Samples.submit("u", TaskOrigin.KUBERNETES, TaskSpec.shell("")
                    .with(new Workflow(
                            List.of(new Subtask("p", "ask", List.of(), null, null, List.of(), 0, false, "llm", "{}",
                                    null, false)),
                            true))),
            new LedgerCommand.Assign(FIRST, Samples.assignment("a")),
            new LedgerCommand.CountUsage(11, "t", new TokenUsage(1, 30, 20, 5), 86_400_000, List.of()),
            new LedgerCommand.PauseStep(FIRST, "a", new LlmState.Approval("id", "docs.delete", "{}"), List.of()),
            new LedgerCommand.DecideApproval("t", "id", true, "ada", "fine", false),
            new LedgerCommand.UseApproval(12, new StepKey("t", "", 2), "docs.delete", "{}"),
            Samples.finished("v", 1, "a", LedgerCommand.Ending.BUDGET_SPENT),
            Samples.finished("v", 1, "a", LedgerCommand.Ending.NO_ANSWER)));

    @Test
    void languageModelsNeedLevel5() throws IOException {
        var golden = golden("entry-5.bin", EntryCodec.write(LLM_ENTRY));
        assertEquals(LLM_ENTRY, EntryCodec.read(ByteBuffer.wrap(golden)));
        assertArrayEquals(golden, EntryCodec.write(LLM_ENTRY));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(LLM_ENTRY);
        assertEquals(List.of(2, 1),
                List.of(ledger.image().llm().accounts().size(), ledger.image().llm().pauses().size()));
        assertEquals(ledger.image(),
                SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-5.bin", bytes(ledger.image())))));
    }

    @Test
    void theDefaultBudget() throws IOException {
        var about = new Task.About("t", TaskOrigin.CLIENT, "ns", "t", "user", 1, Samples.SPEC, "").withDefaultBudget();
        var entry = new LedgerEntry(2, 1, 1, 1, 1, List.of(new LedgerCommand.Submit(about, null)));

        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(golden("entry-2-default-budget.bin", EntryCodec.write(entry)))));
    }

    @Test
    void namesOfPeople() throws IOException {
        var commands = new ArrayList<>(LLM_ENTRY.commands().subList(0, 6));
        commands.add(new LedgerCommand.DecideApproval("t", "id", true, "ada", "fine", true));
        commands.add(new LedgerCommand.Submit(
                new Task.About("v", TaskOrigin.CLIENT, "ns", "v", "user", 1, Samples.SPEC, "", "bob"), null));
        var entry = new LedgerEntry(5, 1, 1, 1, 1, commands);
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-5-people.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var read = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-5-people.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), read);
        assertEquals(List.of(new DecidedApproval("id", "docs.delete", true, "ada", Instant.ofEpochMilli(1), 1)),
                read.llm().accounts().getLast().decided());
    }

    private static final LedgerEntry RERUN_ENTRY = new LedgerEntry(6, 1, 1, 1, 1, List.of(
            new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
            Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder()
                    .artifacts(List.of("out"))
                    .referencedVariables(List.of("TOKEN"))
                    .workflow(new Workflow(
                            List.of(Fixtures.subtask("list", "ls", List.of(), null, null, List.of(), 0, false),
                                    Fixtures.subtask("each", "wc", List.of(), null, null, List.of(), 0, false)
                                            .from("list")),
                            true))
                    .build()),
            new LedgerCommand.Assign(new StepKey("t", "sub/list", 1), Samples.assignment("a")),
            Fixtures.stepFinished(new StepKey("t", "sub/list", 1), "a", LedgerCommand.Ending.SUCCEEDED, 0,
                    "x\ny", false, 7, ""),
            new LedgerCommand.ListItems("t", "each", List.of("x", "y")),
            new LedgerCommand.Cancel("t", "stop"),
            new LedgerCommand.Rerun("t", 2, false, Map.of("file", "b"), List.of(), null, Map.of(), false, List.of())));

    @Test
    void rerunsAndListedItemsNeedLevel6() throws IOException {
        var golden = golden("entry-6.bin", EntryCodec.write(RERUN_ENTRY));
        assertEquals(RERUN_ENTRY, EntryCodec.read(ByteBuffer.wrap(golden)));
        assertArrayEquals(golden, EntryCodec.write(RERUN_ENTRY));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(RERUN_ENTRY);
        assertEquals(4, ledger.image().tasks().getFirst().steps().size());
        assertEquals(ledger.image(),
                SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-6.bin", bytes(ledger.image())))));
    }

    private static LedgerEntry dataEntry() {
        var key = new StepKey("t", "", 1);
        var output = new StepOutput(1, 0, Stream
                .of(DataPiece.Kind.ARTIFACTS, DataPiece.Kind.RESULT, DataPiece.Kind.CONVERSATION, DataPiece.Kind.LOG)
                .map(kind -> new DataPiece(kind, "", 1, "0f", 9))
                .toList(), List.of("a warning"), "is cut", "a line\n", List.of(1), List.of("out/a"), "", 0, "", false,
                StepOutput.Tests.UNKNOWN, null, false);
        return new LedgerEntry(7, 1, 1, 1, 1,
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, Samples.SPEC),
                        new LedgerCommand.Assign(key, Samples.assignment("a")),
                        new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "x", false, 7, "",
                                "", output),
                        new LedgerCommand.Rerun("t", 2, false, Map.of(), List.of(""), null, Map.of(), false, List.of()),
                        new LedgerCommand.Evict(List.of("a"))));
    }

    @Test
    void rerunsOfCompletedStepsAndEvictionsNeedLevel7() throws IOException {
        var entry = dataEntry();
        var golden = golden("entry-7.bin", EntryCodec.write(entry));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden)));
        assertArrayEquals(golden, EntryCodec.write(entry));

        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var read = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-2-data.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), read);
        assertEquals(4, Objects.requireNonNull(read.tasks().getFirst().root().output()).pieces().size());
    }

    private static final LedgerEntry AHEAD_ENTRY = new LedgerEntry(13, 1, 1, 1, 1, List.of(
            new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null), submission(3).commands().getFirst(),
            new LedgerCommand.Assign(new StepKey("t", "sub/p/0", 1), Samples.assignment("a")),
            new LedgerCommand.Assign(new StepKey("t", "sub/p/1", 1), Samples.assignment("a").withTicket(7)),
            new LedgerCommand.Assign(new StepKey("t", "sub/p/2", 1), Samples.assignment("a").withTicket(7)),
            new LedgerCommand.ReturnItem(new StepKey("t", "sub/p/2", 1), "a", 7)));

    @Test
    void itemsThatAreGivenAheadNeedLevel13() throws IOException {
        var golden = golden("entry-13.bin", EntryCodec.write(AHEAD_ENTRY));
        assertEquals(AHEAD_ENTRY, EntryCodec.read(ByteBuffer.wrap(golden)));

        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(AHEAD_ENTRY);
        var read = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-13.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), read);
        assertEquals(List.of(false, false, true, false),
                read.tasks().getFirst().steps().stream().map(Step::waitsAtAgent).toList());
    }

    /** A swarm of release 0.3.0 wrote it, after the check of a vote had been corrected in a retry. */
    @Test
    void aSnapshotOfRelease030() throws IOException {
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-8-release.bin", null)));

        var checked = image.tasks()
                .stream()
                .filter(task -> task.about().name().equals("checked"))
                .findFirst()
                .orElseThrow();
        assertEquals(Set.of("", StepKey.BASELINE, "candidate/0", "candidate/1", "check/0", "check/1"),
                checked.steps().stream().map(Step::path).collect(Collectors.toSet()));
        assertEquals(image, SnapshotCodec.read(new ByteArrayInputStream(bytes(image))));
    }

    @Test
    void theEntryHasEveryCommand() {
        var kinds = Stream.of(GoldenSamples.entry3(), LLM_ENTRY, RERUN_ENTRY, dataEntry(), AHEAD_ENTRY)
                .flatMap(entry -> entry.commands().stream())
                .map(Object::getClass)
                .distinct()
                .count();
        assertEquals(LedgerCommand.class.getPermittedSubclasses().length, kinds);
    }

    @Test
    void entries() throws IOException {
        assertEquals(GoldenSamples.entry1(), EntryCodec.read(ByteBuffer.wrap(golden("entry-1.bin", null))));
        for (var sample : Map
                .of("entry-2.bin", GoldenSamples.entry2(), "entry-3.bin", GoldenSamples.entry3(), "entry-2-model.bin",
                        GoldenSamples.entry2WithModel())
                .entrySet()) {
            var entry = sample.getValue();
            var golden = golden(sample.getKey(), EntryCodec.write(entry));
            assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden)));
            assertArrayEquals(golden, EntryCodec.write(entry));
        }
    }

    @Test
    void onlyAWideTaskNeedsLevel4() throws IOException {
        var entry = submission(1_024);
        var golden = golden("entry-4.bin", EntryCodec.write(entry));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden)));
        assertArrayEquals(golden, EntryCodec.write(entry));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        assertEquals(ledger.image(),
                SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-4.bin", bytes(ledger.image())))));
    }

    private static LedgerEntry submission(int items) {
        var subtask = Fixtures.subtask("p", ":", List.of(), null, null, Collections.nCopies(items, "i"), 0, false);
        var spec = TaskSpec.shell("").with(new Workflow(List.of(subtask), true));
        return new LedgerEntry(4, 1, 1, 1, 1, List.of(Samples.submit("t", TaskOrigin.KUBERNETES, spec)));
    }

    @Test
    void snapshots() throws IOException {
        assertEquals(GoldenSamples.image1(),
                SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-1.bin", null))));
        for (var image : Map.of("snapshot-2.bin", GoldenSamples.image2(), "snapshot-3.bin", GoldenSamples.image3())
                .entrySet()) {
            var golden = golden(image.getKey(), bytes(image.getValue()));
            var read = SnapshotCodec.read(new ByteArrayInputStream(golden));
            assertEquals(image.getValue(), read);
            assertEquals(read, SnapshotCodec.read(new ByteArrayInputStream(bytes(read))));
        }
    }

    @Test
    void stepsAndBallotsAsRecordsOfTheirOwn() throws IOException {
        var written = new ByteArrayOutputStream();
        SnapshotCodec.write(GoldenSamples.image3(), written, 0);

        var golden = golden("snapshot-3-parts.bin", written.toByteArray());

        assertEquals(GoldenSamples.image3(), SnapshotCodec.read(new ByteArrayInputStream(golden)));
        assertEquals(GoldenSamples.image3(), SnapshotCodec.read(new ByteArrayInputStream(written.toByteArray())));
    }

    /** Release dd4c9eb wrote it, with 256 results of 64 KiB in the record of one task, and refused to read it. */
    @Test
    void aRecordOfMoreThan16MiB() throws IOException {
        var golden = new GZIPInputStream(new ByteArrayInputStream(golden("snapshot-3-large.bin.gz", null)));

        var image = SnapshotCodec.read(golden);

        var steps = image.tasks().getLast().steps();
        assertEquals(257, steps.size());
        for (int item = 0; item < 256; item++) {
            var result = Objects.requireNonNull(steps.get(item + 1).end()).result();
            assertEquals("%065536d".formatted(item), result);
        }
    }

    static byte[] bytes(LedgerImage image) throws IOException {
        var written = new ByteArrayOutputStream();
        SnapshotCodec.write(image, written);
        return written.toByteArray();
    }

    @Test
    void aCutOrDamagedSnapshotIsRefused() throws IOException {
        var bytes = bytes(GoldenSamples.image3());
        for (int length : List.of(0, 1, bytes.length / 2, bytes.length - 1)) {
            var cut = new ByteArrayInputStream(Arrays.copyOf(bytes, length));
            assertThrows(UnreadableException.class, () -> SnapshotCodec.read(cut), "cut at " + length);
        }
        bytes[bytes.length / 2] ^= 1;
        assertThrows(UnreadableException.class, () -> SnapshotCodec.read(new ByteArrayInputStream(bytes)));
    }

    @Test
    void aLaterLevelIsRefusedWithASentence() {
        var later = EntryRecord.newBuilder().setFeatureLevel(14).build();
        var refused = assertThrows(UnreadableException.class,
                () -> EntryCodec.read(ByteBuffer.wrap(later.toByteArray())));
        assertEquals("the log entry has feature level 14, this release reads 1 to 13: start the release that wrote it",
                refused.getMessage());
    }

    static byte[] golden(String name, byte @Nullable [] fresh) throws IOException {
        try (var in = GoldenTest.class.getResourceAsStream("/golden/" + name)) {
            if (in == null && fresh != null && Boolean.getBoolean("golden.write")) {
                Files.write(Path.of("src/test/resources/golden", name), fresh);
                return fresh;
            }
            return Objects.requireNonNull(in, name + " is missing: run the tests once with -Dgolden.write=true")
                    .readAllBytes();
        }
    }

    @ParameterizedTest
    @CsvSource({"agent-fields, '{\"umask\":\"077\"}', ''", "on-exit, '', ./clean-up"})
    void laterFieldsNeedLevel7(String file, String agentFields, String onExit) throws IOException {
        var spec = TaskSpec.builder().script("true").agentFields(agentFields).onExit(onExit).build();
        var submit = new LedgerCommand.Submit(new Task.About("t", TaskOrigin.CLIENT, "default", "t", "", 1, spec, ""),
                null);
        var entry = new LedgerEntry(7, 1, 1, 1, 1, List.of(submit));
        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(golden("entry-7-" + file + ".bin", EntryCodec.write(entry)))));
    }

    @Test
    void theCurrencyOfACostAndWhyItIsAnEstimate() throws IOException {
        var usage = new TokenUsage(1, 30, 20, 5);
        var entry = new LedgerEntry(5, 1, 1, 1, 1, List.of(new LedgerCommand.CountUsage(1, "t", usage, 0,
                List.of(new ModelUsage("m", usage, BigDecimal.ONE, new CostBasis("USD", "2026-08-21", true))))));
        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(golden("entry-5-cost-basis.bin", EntryCodec.write(entry)))));
    }

    @Test
    void theModelsOfTheSwarm() throws IOException {
        var settings = new SwarmSettings(Topology.MESH, List.of(), DecisionSettings.NONE, 3,
                new SwarmModels(List.of("cheap", "strong"), List.of("strong")));
        var entry = new LedgerEntry(2, 1, 1, 1, 1, List.of(new LedgerCommand.SetTopology(settings)));
        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(golden("entry-2-swarm-models.bin", EntryCodec.write(entry)))));
    }

    @Test
    void aChangedBudgetAndTheCostOfAModel() throws IOException {
        var usage = new TokenUsage(1, 30, 20, 5);
        var update = new LedgerCommand.Update("t", 2, false, 50, null, new TaskBudget(9_000L, null, null));
        var rerun = new LedgerCommand.Rerun("t", 3, false, Map.of(), List.of(), TaskBudget.NONE, Map.of(), false,
                List.of());
        var entry = new LedgerEntry(7, 1, 1, 1, 1, List.of(update, rerun, new LedgerCommand.CountUsage(1, "t", usage, 0,
                List.of(new ModelUsage("m", usage, new BigDecimal("0.00012"), CostBasis.NONE)))));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-7-budgets.bin", EntryCodec.write(entry)))));
    }
}
