package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.jobs.table.sums.TableSums;
import io.claudeflow.swarm.jobs.table.sums.TableSums.Breach;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Marks the values that break a rule about the sums of their table. It changes no value.
 *
 * @param kept all rules, for a workbook to keep
 * @param applied the rules with which the rows were checked
 * @param hasNumbers whether the table has the fields for a sum, and is one whose values are checked
 * @param rightlyEmpty returns the JSON pointers of a run's empty fields without which a rule holds
 */
public record SumMarks(TableRules kept, TableRules applied, boolean hasNumbers,
        Function<JsonNode, Set<String>> rightlyEmpty) {
    public static final SumMarks NONE = new SumMarks(TableRules.NONE, TableRules.NONE, false, _ -> Set.of());

    /**
     * What the check of the sums needs beside the runs.
     *
     * @param schemas the schemas of the answers, as far as they are known
     * @param given the rules with which the task was submitted
     * @param corrections returns the corrections of a content
     */
    public record Context(Collection<JsonNode> schemas, TableRules given, EarlierWorkbook earlier, StoredTexts texts,
            Function<String, List<Correction>> corrections) {}

    /**
     * Call it after the corrections are applied, and after the marks of derived columns are removed. It looks for rules only in a table with sources,
     * and reads the texts only of the documents that break a rule.
     */
    public static SumMarks add(List<JsonNode> runs, Context context, Consumer<String> warnings)
            throws InterruptedException {
        var sums = new TableSums(context.schemas());
        boolean hasSources = spread(runs).anyMatch(run -> run.path("sources").has("status"));
        if (!hasSources && context.given().equals(TableRules.NONE)
                && context.earlier().rules().equals(TableRules.NONE)) {
            return NONE;
        }
        spread(runs).forEach(run -> sums.addToSample(answer(run)));
        spread(context.earlier().answers()).forEach(earlier -> sums.addEarlierToSample(earlier.answer()));
        var kept = sums.choose(context.given(), context.earlier().rules(), hasSources);
        if (!sums.applied().equals(TableRules.NONE)) {
            mark(runs, sums, context, warnings);
        }
        return new SumMarks(kept, sums.applied(), hasSources && sums.hasNumbers(),
                run -> sums.rightlyEmpty(answer(run)));
    }

    /** Returns a sample from all parts of a list. */
    private static <T> Stream<T> spread(List<T> all) {
        int count = Math.min(all.size(), TableSums.SAMPLE_ANSWERS);
        return IntStream.range(0, count).mapToObj(at -> all.get((int) ((long) at * all.size() / count)));
    }

    private static JsonNode answer(JsonNode run) {
        return Answers.read(RunContents.hasFields(run) && run.path("phase").asText().equals("Completed")
                ? run.path("result").asText()
                : "");
    }

    private static void mark(List<JsonNode> runs, TableSums sums, Context context, Consumer<String> warnings)
            throws InterruptedException {
        var broken = IntStream.range(0, runs.size())
                .filter(at -> !open(runs.get(at), "", sums, context).isEmpty())
                .boxed()
                .toList();
        int unexplained = 0;
        var reason = "";
        for (var batch : broken.stream().gather(Gatherers.windowFixed(MemoryClient.MAX_BATCH)).toList()) {
            var some = batch.stream().map(runs::get).toList();
            var texts = new ConcurrentHashMap<String, String>();
            var loss = context.texts()
                    .read(some.stream().filter(SumMarks::hasText).map(RunContents::of).distinct().toList(), texts::put);
            unexplained += loss.map(StoredTexts.Loss::count).orElse(0);
            reason = loss.map(StoredTexts.Loss::reason).orElse(reason);
            for (int at = 0; at < some.size(); at++) {
                var run = some.get(at);
                var breaches = open(run, texts.getOrDefault(RunContents.of(run), ""), sums, context);
                if (!breaches.isEmpty()) {
                    RunMarks.change(run, sources -> breaches.forEach(breach -> mark(sources, breach)));
                    StoredRuns.changed(runs, batch.get(at), run);
                }
            }
        }
        if (unexplained > 0) {
            warnings.accept("a discount or a charge may explain the marked sums of "
                    + Phrases.counted(unexplained, "document") + ", but " + reason);
        }
    }

    /** Whether an agent has stored the text of the run's document, in which it has found values. */
    private static boolean hasText(JsonNode run) {
        return !RunContents.of(run).isEmpty() && !PlaceTeacher.isRow(run)
                && run.at("/sources/values").valueStream().anyMatch(facts -> facts.has("line"));
    }

    /** Returns the breaches that no person has accepted. A correction accepts none unless a confirmation follows it, because the corrected value may be mistyped. */
    private static List<Breach> open(JsonNode run, String text, TableSums sums, Context context) {
        var breaches = sums.breaches(answer(run), text);
        var values = run.at("/sources/values");
        var corrections = context.corrections().apply(RunContents.of(run));
        boolean hasConfirmation = !breaches.isEmpty() && !Correction.hasOnlyOutdatedConfirmations(corrections)
                && (corrections.stream().anyMatch(Correction::confirmed)
                        || values.valueStream().anyMatch(facts -> facts.has("confirmed") && !facts.has("was")));
        return breaches.stream().filter(breach -> !hasConfirmation || unconfirmed(breach, values).isPresent()).toList();
    }

    private static Optional<String> unconfirmed(Breach breach, JsonNode values) {
        return breach.pointers().stream().filter(pointer -> !isConfirmed(pointer, values)).findFirst();
    }

    /** A person may also have replaced a whole list. */
    private static boolean isConfirmed(String pointer, JsonNode values) {
        return values.path(pointer).path("confirmed").asBoolean()
                || !pointer.isEmpty() && isConfirmed(pointer.substring(0, pointer.lastIndexOf('/')), values);
    }

    /** A value of a person keeps its colour, so the mark goes to another value of the rule, or else to the whole item. */
    private static void mark(ObjectNode sources, Breach breach) {
        var values = sources.withObjectProperty("values");
        unconfirmed(breach, values).ifPresentOrElse(pointer -> {
            var facts = values.withObjectProperty(pointer);
            RunMarks.addDoubt(facts, breach.reason());
            if (breach.computed().containsKey(pointer)) {
                facts.put("computed", breach.computed().get(pointer));
            }
        }, () -> sources.withArrayProperty("doubts").add(breach.reason()));
    }

    /** Returns the lines that say which sums were checked. */
    public List<String> summary() {
        var lines = new ArrayList<String>();
        applied.stated().forEach(rule -> lines.add("Checked by your rule: " + rule));
        applied.found().forEach(rule -> lines.add("Checked by a rule that the table shows: " + rule));
        if (lines.isEmpty() && hasNumbers && !kept.dropped().isEmpty()) {
            lines.add("No sum was checked, because you have dropped " + String.join(" and ", kept.dropped()));
        } else if (lines.isEmpty() && hasNumbers) {
            lines.add(
                    "No sum was checked, because the rows show no rule. Ask for all fields of a sum, or state it as in:"
                            + " swarm extract --rule 'net + tax = total'");
        }
        return lines.stream().map(Phrases::printable).toList();
    }
}
