package io.claudeflow.swarm.hivemind.leader.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.artifact.ArchivedRuns;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the leader makes of the data and the warnings that agents report. */
class TaskDataTest extends TestLeader {
    private static final TaskRequests.Caller PERSON = new TaskRequests.Caller("people", true);

    private List<String> archive = List.of();
    private final Set<String> lostSteps = new HashSet<>();
    private final Map<StoredLog, String> logs = new HashMap<>();

    @Override
    protected Future<MemoryReply> memory(MemoryCommand command) {
        return Future.succeededFuture(switch (command) {
            case MemoryCommand.FindMissing(_, var pieces) ->
                new MemoryReply.Missing(pieces.stream().filter(piece -> lostSteps.contains(piece.step())).toList());
            case MemoryCommand.ListLogs _ -> new MemoryReply.Logs(List.copyOf(logs.keySet()));
            case MemoryCommand.ReadLogs _ -> new MemoryReply.LogTexts(logs.entrySet()
                    .stream()
                    .collect(Collectors.toMap(log -> log.getKey().name(), Map.Entry::getValue)));
            case MemoryCommand.ReadPart(_, _, var number) ->
                MemoryReply.Bytes.of(archive.get(number).getBytes(StandardCharsets.UTF_8));
            default -> new MemoryReply.Swept(0);
        });
    }

    private static Subtask subtask(String name, String script, String... dependsOn) {
        return Fixtures.subtask(name, script, List.of(dependsOn), null, null, List.of(), 0, false);
    }

    private void write(LedgerCommand command) {
        leader.applied(apply(command));
        commit();
    }

    private void start(Subtask... subtasks) {
        group = new UnchangingGroup(
                new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host:1")), "0", Set.of("0")));
        write(Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder()
                .artifacts(List.of("out", "*.csv"))
                .retries(Retries.of(0, null, OnLost.RETRY))
                .workflow(new Workflow(List.of(subtasks), true))
                .build()));
    }

    private Task task() {
        return ledger.image().tasks().getFirst();
    }

    private void run(String step, boolean succeeds, String flaw, DataPiece.Kind... kinds) {
        var key = task().key(Objects.requireNonNull(task().step("sub/" + step)));
        var pieces = Stream.of(kinds)
                .map(kind -> new DataPiece(kind, key.path(), key.attempt(), "digest", 10))
                .toList();
        write(new LedgerCommand.Assign(key, Samples.assignment("a")));
        write(new LedgerCommand.StepFinished(key, "a",
                succeeds ? LedgerCommand.Ending.SUCCEEDED : LedgerCommand.Ending.FAILED, succeeds ? 0 : 1, "x", false,
                1, "", "",
                new StepOutput(key.attempt(), 0, pieces, List.of(), flaw, succeeds ? "" : "last words\n", List.of(0),
                        List.of("out/a"), "", 0, "", false, StepOutput.Tests.UNKNOWN, null, false)));
    }

    /** Returns the steps that have no result afterwards. */
    private String retry(String... items) {
        var rerun = new HivemindCommand.RerunTask("t", task().about().generation() + 1, false, Map.of(), null, Map.of(),
                List.of(items));
        var answer = leader.role()
                .handle(rerun);
        commit();
        assertTrue(answer.succeeded(), answer::toString);
        return task().steps()
                .stream()
                .skip(1)
                .filter(step -> step.end() == null)
                .map(step -> step.path().substring(4))
                .toList()
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"in/bob | [each/1, sum]", "each/ann | [each/0, sum]",
        "each | [each/0, each/1, sum]", "sum other | [sum, other]"})
    void aRetryRepeatsTheNamedStepsAndThoseAfterThem(String names, String repeated) {
        start(subtask("each", ":").each(List.of("ann", "in/bob")), subtask("sum", ":", "each"), subtask("other", ":"));
        List.of("each/1", "each/0", "sum", "other").forEach(step -> run(step, true, ""));

        assertEquals(repeated, retry(names.split(" ", -1)));
    }

    private List<StepSummary> items(String uid, @Nullable String subtask, SubtaskState.@Nullable Phase phase) {
        var items = new ArrayList<StepSummary>();
        for (var next = "0"; next != null;) {
            var page = Objects.requireNonNull(leader.role().services())
                    .tasks()
                    .items(PERSON, uid, new TaskRequests.ItemQuery(subtask, phase, 700, Integer.parseInt(next)))
                    .result();
            items.addAll(page.items());
            next = page.next();
        }
        return items;
    }

    @Test
    void anArchiveAnswersAsTheLedgerDoes() {
        start(subtask("each", ":").each(IntStream.range(0, 1_010).mapToObj(String::valueOf).toList()),
                subtask("other", ":"));
        run("each/1005", true, "");
        var first = RunArchive.page(task(), 0, true);
        var last = RunArchive.page(task(), first.last(), true);
        archive = List.of(Json.write(new ArchivedRuns(1, last.subtasks(), List.of(first.last(), last.last()))),
                first.json(),
                last.json());

        assertEquals(List.of(true, false), List.of(first.more(), last.more()));
        assertEquals(items("t", null, null), items("dropped", null, null));
        assertEquals(items("t", "other", null), items("dropped", "other", null));
        assertEquals(List.of("1005"),
                items("dropped", null, SubtaskState.Phase.COMPLETED).stream().map(StepSummary::item).toList());
    }

    @Test
    void theStoredFormatOfAnArchiveIsUnchanged() throws IOException {
        start(subtask("each", ":").each(List.of("ann")));
        run("each/0", true, "");
        var page = RunArchive.page(task(), 0, true);
        archive = Files.readAllLines(Path.of("src/test/resources/golden/archived-runs-1.txt"));

        assertEquals(archive,
                List.of(Json.write(new ArchivedRuns(ArchivedRuns.FORMAT, page.subtasks(), List.of(page.last()))),
                        page.json()));
        assertEquals(items("t", null, null), items("dropped", null, null));
    }

    @Test
    void aRetryMakesLostArtifactsAgainAndWhatWasMadeFromThem() {
        start(subtask("each", ":").each(List.of("ann", "bob")), subtask("sum", ":", "each"), subtask("other", ":"));
        List.of("each/1", "each/0", "sum", "other").forEach(step -> run(step, true, "", DataPiece.Kind.ARTIFACTS));
        assertEquals(List.of(new TaskOutput.Total("artifacts", 4, 40)), TaskStates.of(task(), null).output().data());
        lostSteps.add("sub/each/1");

        assertEquals("[each/1, sum]", retry());
        assertEquals(List.of("each (ann)", "other"),
                new TaskOutputs(task()).artifacts(Set.of())
                        .recorded()
                        .stream()
                        .map(HivemindReply.Artifacts.Archive::label)
                        .toList());
    }

    @Test
    void aLostResultIsMadeAgainOnlyIfAStepStillReadsIt() {
        start(subtask("a", ":"), subtask("b", "echo $SWARM_RESULT_A", "a"), subtask("c", ":"),
                subtask("d", "echo $SWARM_RESULT_B", "b", "c"));
        for (var step : List.of("a", "b", "c")) {
            run(step, true, "", DataPiece.Kind.RESULT);
            lostSteps.add("sub/" + step);
        }
        run("d", false, "");

        assertEquals("[a, b, d]", retry());
    }

    @Test
    void aMaskedResultNeverBecomesAnItem() {
        start(subtask("list", "ls"), subtask("each", "rm ./$ITEM").from("list"));
        var masked = ResultFlaws.masked(List.of("NAME"));
        run("list", true, masked);

        assertEquals("subtask each failed: itemsFrom: the result of list " + masked,
                TaskStates.of(task(), null).message());
        assertEquals("[list, each]", retry());
    }

    @Test
    void whatFollowsItemsThatAreListedAgainRunsAgain() {
        start(Fixtures.subtask("list", "ls", List.of(), null, null, List.of("a", "b"), 0, true),
                subtask("each", ":").from("list"), subtask("sum", ":", "each"));
        List.of("list/0", "list/1", "each/0", "each/1", "sum").forEach(step -> run(step, !step.equals("list/1"), ""));

        assertEquals("[list/1, each, sum]", retry());
    }

    @Test
    void warningsAreShort() {
        start(subtask("each", ":").each(IntStream.range(0, 40).mapToObj(String::valueOf).toList()));
        IntStream.range(0, 40).forEach(item -> run("each/" + item, true, item < 30 ? "is cut" : "has flaw " + item));

        var warnings = TaskStates.of(task(), null).output().warnings();

        assertEquals("artifacts: no step has produced *.csv in its working directory", warnings.get(0));
        assertEquals("item 0 and 29 other items: the result is cut", warnings.get(1));
        assertEquals(8, warnings.size());
        assertTrue(warnings.getLast().startsWith("5 more"), warnings::toString);
    }

    private Future<TaskRequests.Logs> logs(TaskRequests.Caller caller, @Nullable String item, String after) {
        return Objects.requireNonNull(leader.role().services())
                .tasks()
                .logs(caller, "t", new TaskRequests.LogQuery(item, 1, after, false));
    }

    @Test
    void logsComeInPagesAndThoseThatAreGoneAreNamed() {
        start(subtask("each", ":").each(List.of("ann", "bob")));
        run("each/0", true, "", DataPiece.Kind.LOG);
        run("each/1", false, "", DataPiece.Kind.LOG);
        logs.put(new StoredLog("sub.each.0", 1, 90, Instant.ofEpochSecond(5)),
                new AttemptLog(new AttemptLog.Header(1, "a", "each/ann", true, 0), "hello\n").write());

        var first = logs(PERSON, null, "").result();
        var second = logs(PERSON, null, Objects.requireNonNull(first.next())).result();

        assertEquals("last words\n", first.logs().getFirst().text());
        assertTrue(String.valueOf(first.logs().getFirst().message()).contains("is gone"), first::toString);
        assertEquals(new TaskRequests.Logs(List.of(new TaskRequests.Log("each/ann", 1, "a", "hello\n", 0, true, null)),
                true, null), second);
        assertEquals(second, logs(PERSON, "ann", "").result());
        assertTrue(logs(new TaskRequests.Caller("agent", false), null, "").failed());
    }
}
