package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.CellEdits;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.jobs.corrections.Corrections;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.corrections.Fields;
import io.claudeflow.swarm.jobs.corrections.Lessons;
import io.claudeflow.swarm.jobs.corrections.Revision;
import io.claudeflow.swarm.jobs.corrections.Tally;
import io.claudeflow.swarm.jobs.corrections.Teacher;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.marks.BareNumberMarks;
import io.claudeflow.swarm.jobs.table.marks.CorrectedRun;
import io.claudeflow.swarm.jobs.table.marks.DateMarks;
import io.claudeflow.swarm.jobs.table.marks.DerivedMarks;
import io.claudeflow.swarm.jobs.table.marks.DuplicateMarks;
import io.claudeflow.swarm.jobs.table.marks.EmptyCellMarks;
import io.claudeflow.swarm.jobs.table.marks.LearnedMarks;
import io.claudeflow.swarm.jobs.table.marks.PlaceTeacher;
import io.claudeflow.swarm.jobs.table.marks.SimilarRowMarks;
import io.claudeflow.swarm.jobs.table.marks.SumMarks;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.claudeflow.swarm.tables.table.CellEdit;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Stores the corrections of a task's table, and puts those of its submitter into its runs. This is the only way from the store into a table. */
public final class TaskCorrections {
    /** The field of a run for whose content the submitter has retracted a correction or a confirmation. */
    static final String RETRACTED = "hasRetractions";

    private final NamedTask task;
    private final ItemResults results;
    private final Supplier<MemoryClient> memory;
    private final Consumer<String> warnings;
    private final Map<String, Fields> fieldsBySubtask = new HashMap<>();
    private boolean hasContents;
    private long unasked;
    private long corrected;

    /** @param memory returns the same client on every call */
    TaskCorrections(NamedTask task, ItemResults results, Supplier<MemoryClient> memory, Consumer<String> warnings) {
        this.task = task;
        this.results = results;
        this.memory = memory;
        this.warnings = warnings;
        // Stored runs come from several tasks, and their digests were found when each task was read.
        hasContents = results.runs() instanceof StoredRuns;
    }

    public static boolean hasMemory(NamedTask task) {
        return !task.swarm().text("status.endpoints.memory").isEmpty();
    }

    /** Returns a text that changes with the corrections that apply to the task. */
    public static String version(NamedTask task, Supplier<MemoryClient> memory) throws InterruptedException {
        return !hasMemory(task) || task.submitter().isEmpty()
                ? ""
                : new CorrectionStore(memory.get(), task.submitter()).version();
    }

    /**
     * Stores edits under the name of a person. The results stay as they are, so read them again afterwards. Throws Invalid, before anything is
     * stored, if the task is another person's, or if an edit names no value.
     */
    public static Tally store(NamedTask task, ItemResults results, List<Edit> edits, MemoryClient memory, String person,
            Consumer<String> warnings) throws InterruptedException {
        requireOwn(task, person);
        return new TaskCorrections(task, results, () -> memory, warnings).store(edits, person);
    }

    /** Throws Invalid unless the corrections of this person apply to the task. */
    public static void requireOwn(NamedTask task, String person) {
        requireMemory(task);
        Usage.require(!task.submitter().isEmpty(), task.name() + " was submitted under no name, so nobody's corrections"
                + " apply to it; submit it with the command swarm, or give it the annotation " + PersonName.ANNOTATION);
        Usage.require(task.submitter().equals(person),
                task.name() + " was submitted by " + PersonName.printable(task.submitter()) + ", and you are " + person
                        + ". A correction applies only to the tasks of its author, so run the job yourself, and correct"
                        + " your own table");
    }

    static void requireMemory(NamedTask task) {
        Usage.require(hasMemory(task), "corrections are kept in the shared memory, and the SwarmCluster "
                + task.swarm().name() + " has none; add spec.memory to it");
    }

    /** A plain answer has no field, so its correction would also apply to the answers to other questions. */
    static boolean canStore(CellEdit edit) {
        return edit.content().matches("[0-9a-f]{64}")
                && (edit.path().startsWith("/") || edit.path().isEmpty() && Answers.of(edit.value()).isArray());
    }

    /** Returns the corrections of the task's submitter, if they can concern these runs. It warns if they cannot be read. */
    static Corrections read(NamedTask task, List<JsonNode> runs, Supplier<MemoryClient> memory,
            Consumer<String> warnings) throws InterruptedException {
        try {
            return hasMemory(task) && !task.submitter().isEmpty() && runs.stream().anyMatch(RunContents::hasFields)
                    ? new CorrectionStore(memory.get(), task.submitter()).read()
                    : Corrections.NONE;
        } catch (SwarmException e) {
            warnings.accept("the table lacks its corrections, because they cannot be read: " + e.getMessage());
            return Corrections.NONE;
        }
    }

    /** Like {@link #applyAndMark(EarlierWorkbook)}, for a table that goes to no workbook. It has the rules of the workbook that last got it. */
    ItemResults applyAndMark() throws InterruptedException {
        return applyAndMark(EarlierWorkbook.ofRules(GivenRules.ofWorkbook(task.resource())));
    }

    /**
     * Reads and applies the submitter's corrections, and then updates the marks that depend on the whole table.
     *
     * @param earlier what the workbook that gets the table has from earlier runs
     * @return the results with the rules that their sums were checked with
     */
    ItemResults applyAndMark(EarlierWorkbook earlier) throws InterruptedException {
        var runs = results.runs();
        var stored = read(task, runs, memory, warnings);
        apply(stored);
        DateMarks.settle(runs);
        DerivedMarks.remove(runs, warnings);
        BareNumberMarks.add(runs);
        var sums = SumMarks.add(runs, new SumMarks.Context(results.schemas().values(), GivenRules.of(task.resource()),
                earlier, texts(), stored::of), warnings);
        DuplicateMarks.add(runs, stored::of);
        SimilarRowMarks.add(runs, results.schemas(), earlier, stored::of);
        EmptyCellMarks.add(runs, results.schemas(), earlier.answers(), sums);
        return results.with(sums);
    }

    private void apply(Corrections corrections) throws InterruptedException {
        if (corrections.isEmpty()) {
            return;
        }
        findContents();
        var all = results.runs();
        for (int from = 0; from < all.size(); from += ItemList.MAX_ITEMS) {
            var some = List.copyOf(all.subList(from, Math.min(all.size(), from + ItemList.MAX_ITEMS)));
            apply(corrections, some);
            for (int at = 0; at < some.size(); at++) {
                StoredRuns.changed(all, from + at, some.get(at));
            }
        }
    }

    private void apply(Corrections corrections, List<JsonNode> runs) throws InterruptedException {
        for (var run : runs) {
            try {
                var own = corrections.of(RunContents.of(run));
                if (!own.isEmpty()) {
                    unasked += CorrectedRun.apply((ObjectNode) run, own, fields(run));
                }
                if (corrections.hasRetractions(RunContents.of(run))) {
                    ((ObjectNode) run).put(RETRACTED, true);
                }
            } catch (SwarmException e) {
                warnings.accept(run.path("item").asText() + " lacks its corrections: " + e.getMessage());
            }
        }
        corrected += runs.stream().filter(CorrectedRun::isCorrected).count();
        try {
            LearnedMarks.add(runs, corrections.taught(), texts(), warnings);
        } catch (SwarmException e) {
            warnings.accept("your corrections have not checked all documents: " + e.getMessage());
        }
    }

    /** Returns lines that say what {@link #apply} has done, because a CSV file has no marks. */
    List<String> summary() {
        var lines = new ArrayList<String>();
        if (corrected > 0) {
            lines.add(Phrases.counted(corrected, "item") + (corrected == 1 ? " has" : " have") + " corrections by "
                    + PersonName.printable(task.submitter()) + ".");
        }
        if (unasked > 0) {
            lines.add("This table has no field for " + Phrases.counted(unasked, "correction")
                    + " of its items; see: swarm knowledge corrections");
        }
        return lines;
    }

    /** Finds the digests of the items whose runs have no sources, if at least one such run can be corrected. */
    void findContents() {
        if (!hasContents && results.runs()
                .stream()
                .anyMatch(run -> RunContents.of(run).isEmpty() && RunContents.hasFields(run))) {
            findAllContents();
        }
    }

    /** Finds the digests of all items, because a workbook also recognizes failed items and plain answers by their digests. */
    void findAllContents() {
        if (hasContents || !hasMemory(task)) {
            return;
        }
        hasContents = true;
        try {
            RunContents.complete(task, results.runs(), memory);
        } catch (IOException | SwarmException e) {
            warnings.accept("no correction finds an item without sources, because the task's files cannot be read: "
                    + e.getMessage());
        }
    }

    private Tally store(List<Edit> edits, String person) throws InterruptedException {
        findContents();
        var byRun = edits.stream().collect(Collectors.groupingBy(Edit::run, LinkedHashMap::new, Collectors.toList()));
        var subjects = new HashMap<Integer, Revision.Subject>();
        for (int at : byRun.keySet()) {
            Usage.require(at >= 0 && at < results.runs().size(), "the table has no such row; load it again");
            subjects.put(at, requireSubject(results.runs().get(at)));
        }
        var tally = new Tally();
        var now = Instant.now();
        change(person, present -> {
            var changes = new LinkedHashMap<String, List<Correction>>();
            subjects.forEach((at, subject) -> {
                var revision = new Revision(subject, changes.computeIfAbsent(subject.content(), present::of), now,
                        tally);
                byRun.getOrDefault(at, List.of()).forEach(revision::add);
                changes.put(subject.content(), revision.corrections());
            });
            return changes;
        });
        tally.warning().ifPresent(warnings);
        return tally;
    }

    /** Stores the edits of a workbook under the name of a person, whoever has submitted the task. */
    Tally storeCells(List<CellEdit> edits, String person) throws InterruptedException {
        var byContent = edits.stream()
                .collect(Collectors.groupingBy(CellEdit::content, LinkedHashMap::new, Collectors.toList()));
        var runs = results.runs()
                .stream()
                .filter(run -> byContent.containsKey(RunContents.of(run)))
                .collect(Collectors.groupingBy(RunContents::of));
        var anyFields = fields(results.runs().isEmpty() ? MissingNode.getInstance() : results.runs().getFirst());
        var tally = new Tally();
        var now = Instant.now();
        change(person, present -> {
            var changes = new LinkedHashMap<String, List<Correction>>();
            byContent.forEach((content, cells) -> {
                var workbook = new CellEdits(cells, now, tally);
                var corrections = present.of(content);
                for (var run : runs.getOrDefault(content, List.of())) {
                    var subject = subject(run);
                    if (!subject.model().isMissingNode()) {
                        var revision = new Revision(subject, corrections, now, tally);
                        workbook.addTo(revision);
                        corrections = revision.corrections();
                    }
                }
                changes.put(content, workbook.addRestTo(corrections, anyFields));
            });
            return changes;
        });
        tally.warning().ifPresent(warnings);
        return tally;
    }

    private void change(String person, CorrectionStore.Plan plan) throws InterruptedException {
        var teacher = results.columns().isEmpty() ? new PlaceTeacher(texts(), warnings) : Teacher.NONE;
        new CorrectionStore(memory.get(), person).change(present -> {
            var changes = new LinkedHashMap<>(plan.of(present));
            var runs = new HashMap<String, JsonNode>();
            results.runs()
                    .stream()
                    .filter(run -> changes.containsKey(RunContents.of(run)) && !run.has("duplicateOf"))
                    .forEach(run -> runs.putIfAbsent(RunContents.of(run), run));
            runs.forEach((content, first) -> changes.computeIfPresent(content,
                    (_, own) -> own.stream().map(one -> one.withoutCopy(name(first))).toList()));
            Lessons.attach(changes, content -> runs.getOrDefault(content, MissingNode.getInstance()), teacher);
            return changes;
        });
        task.swarm()
                .json()
                .at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("MemoryPersistent"))
                .forEach(condition -> warnings.accept("a restart of the memory of the SwarmCluster "
                        + task.swarm().name() + " can lose your corrections. " + condition.path("message").asText()));
    }

    private StoredTexts texts() {
        return StoredTexts.in(memory).after(results.texts());
    }

    private Revision.Subject requireSubject(JsonNode run) {
        var subject = subject(run);
        if (subject.model().isMissingNode()) {
            throw new SwarmException(ErrorCode.INVALID, run.path("phase").asText().equals("Completed")
                    ? "the result of " + subject.item()
                            + " has no fields to correct; ask for them with --fields or --answer"
                    : subject.item() + " has no answer to correct; run it again with: swarm task retry " + task.name());
        }
        Usage.require(!subject.content().isEmpty(), "a correction belongs to the content of its item, and that of "
                + subject.item() + " is not known; run the task again with --sources");
        return subject;
    }

    private Revision.Subject subject(JsonNode run) {
        return new Revision.Subject(RunContents.of(run), name(run), CorrectedRun.modelAnswer(run), fields(run));
    }

    private String name(JsonNode run) {
        var item = run.path("item").asText(run.path("subtask").asText());
        return results.columns().isEmpty() ? item : "row " + item;
    }

    private Fields fields(JsonNode run) {
        return fieldsBySubtask.computeIfAbsent(run.path("subtask").asText(),
                subtask -> new SchemaFields(results.schemas().getOrDefault(subtask, MissingNode.getInstance())));
    }
}
