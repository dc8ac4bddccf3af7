package io.claudeflow.swarm.jobs.table.sums;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import io.claudeflow.swarm.jobs.table.sums.RuleCheck.Outcome;
import io.claudeflow.swarm.tables.book.TableRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of one table, and the places where an answer breaks them. It gets a sample of the answers first, and then checks each answer. */
public final class TableSums {
    /** The rules are found in so many answers, so that the search takes no longer in a large table. */
    public static final int SAMPLE_ANSWERS = 400;
    private static final int SAMPLE_ELEMENTS = 20_000;

    private final NumberFields fields = new NumberFields();
    private final boolean hasRecords;
    private final List<Figures> sample = new ArrayList<>();
    private int sampledElements;
    private List<RuleCheck> stated = List.of();
    private List<RuleCheck> found = List.of();

    /**
     * A rule that does not hold in one record or element.
     *
     * @param pointers the JSON pointers of the rule's values outside of sums, beginning with its result
     * @param reason names the rule and both amounts
     * @param computed the amount that the rule gives, by the JSON pointer of its result; empty if the result is no single value, or if the
     *        document suggests that a term is wrong instead
     */
    public record Breach(List<String> pointers, String reason, Map<String, String> computed) {}

    /** @param schemas the schemas of the answers, as far as they are known */
    public TableSums(Collection<JsonNode> schemas) {
        schemas.forEach(fields::addAll);
        hasRecords = schemas.stream().anyMatch(schema -> AnswerSchema.of(schema).hasRecords());
    }

    /** Adds an answer of the table to the sample. */
    public void addToSample(JsonNode answer) {
        addToSample(answer, fields);
    }

    /** Adds an answer of an earlier run to the sample. A field that only such answers have is not checked. */
    public void addEarlierToSample(JsonNode answer) {
        addToSample(answer, new NumberFields());
    }

    private void addToSample(JsonNode answer, NumberFields seen) {
        for (var record : Figures.of(answer, hasRecords, seen)) {
            if (sampledElements < SAMPLE_ELEMENTS) {
                sample.add(record);
                sampledElements += record.size();
            }
        }
    }

    /** Whether the answers have enough fields with numbers for a sum. */
    public boolean hasNumbers() {
        return fields.names().size() > 1;
    }

    /**
     * Chooses the rules, and returns them for a workbook to keep. They include the rules about fields that this table lacks.
     *
     * @param given the rules of the command, which replace other versions of them
     * @param kept the rules of the workbook
     * @param searches whether further rules are looked for in the sample
     */
    public TableRules choose(TableRules given, TableRules kept, boolean searches) {
        var settled = Stream.concat(given.stated().stream(), given.dropped().stream()).toList();
        var allStated = Stream.concat(without(kept.stated(), settled), given.stated().stream()).toList();
        var allDropped = Stream.concat(without(kept.dropped(), settled), given.dropped().stream()).toList();
        var earlier = without(kept.found(), settled).toList();
        stated = checks(allStated);
        found = searches
                ? RuleFinder.find(fields, sample, stated, checks(allDropped), checks(earlier))
                : checks(earlier);
        sample.clear();
        var unused = earlier.stream().filter(text -> checks(List.of(text)).isEmpty());
        return new TableRules(allStated, Stream.concat(texts(found).stream(), unused).toList(), allDropped);
    }

    private static Stream<String> without(List<String> texts, List<String> replaced) {
        var versions = replaced.stream().flatMap(text -> read(text).stream()).map(Rule::operands).toList();
        return texts.stream()
                .filter(text -> read(text).filter(rule -> !versions.contains(rule.operands())).isPresent());
    }

    /** Returns nothing for a text that is no rule, which a person may have put into an annotation. */
    private static Optional<Rule> read(String text) {
        try {
            return Optional.of(RuleParser.parse(text, List.of()));
        } catch (IllegalArgumentException noRule) {
            return Optional.empty();
        }
    }

    /** Leaves out the rules that do not fit the fields of this table. */
    private List<RuleCheck> checks(List<String> texts) {
        return texts.stream().flatMap(text -> read(text).stream()).<RuleCheck>mapMulti((rule, fitting) -> {
            try {
                fitting.accept(new RuleCheck(rule, fields));
            } catch (IllegalArgumentException otherFields) {
                // The workbook keeps the rule for a run that has its fields again.
            }
        }).toList();
    }

    private static List<String> texts(List<RuleCheck> checks) {
        return checks.stream().map(check -> check.rule().text()).toList();
    }

    /** Returns the chosen rules that apply to this table. */
    public TableRules applied() {
        return new TableRules(texts(stated), texts(found), List.of());
    }

    /**
     * Returns where an answer breaks the chosen rules.
     *
     * @param text the text of the answer's document, whose amounts may explain a difference; empty if it is not known
     */
    public List<Breach> breaches(JsonNode answer, String text) {
        var explanation = new Explanation(text, fields);
        var all = Stream.concat(stated.stream(), found.stream()).toList();
        var breaches = new ArrayList<Breach>();
        for (var record : Figures.of(answer, hasRecords, new NumberFields())) {
            for (var check : stated) {
                unexplained(check, record, explanation)
                        .forEach(outcome -> breaches.add(breach(check, outcome, explanation)));
            }
            // Nobody has said that a found rule is meant strictly, so it allows for more.
            for (var rule : found) {
                var variants = new SumVariants(rule, all, fields);
                var check = variants.formFor(record);
                boolean isBacked = check.multiplies() && addsUp(check, record, all);
                unexplained(check, record, explanation)
                        .filter(outcome -> !variants.accept(outcome, explanation)
                                && !explanation.showsIncludedTerms(check, outcome)
                                && !(isBacked && explanation.showsReducedPrice(check, outcome)))
                        .forEach(outcome -> breaches.add(breach(check, outcome, explanation)));
            }
        }
        return breaches;
    }

    /** Returns the JSON pointers of the empty fields without which a chosen rule holds, such as the tax of an invoice whose net amount is its total. */
    public Set<String> rightlyEmpty(JsonNode answer) {
        var pointers = new HashSet<String>();
        for (var record : Figures.of(answer, hasRecords, new NumberFields())) {
            Stream.concat(stated.stream(), found.stream())
                    .forEach(check -> check.in(record)
                            .stream()
                            .filter(Outcome::holds)
                            .forEach(outcome -> emptyFields(check, outcome.figures()).forEach(pointers::add)));
        }
        return pointers;
    }

    private static Stream<String> emptyFields(RuleCheck check, Figures figures) {
        return check.rule()
                .all(Field.class)
                .stream()
                .filter(field -> figures.value(field.name()) == null)
                .flatMap(field -> figures.pointer(field.name()).stream());
    }

    private static Stream<Outcome> unexplained(RuleCheck check, Figures record, Explanation explanation) {
        return check.in(record).stream().filter(outcome -> !outcome.holds() && !explanation.explains(check, outcome));
    }

    /** Whether the results of a rule about elements fulfil another rule that sums them up. */
    private static boolean addsUp(RuleCheck check, Figures record, List<RuleCheck> all) {
        return all.stream()
                .filter(other -> other.rule().operands().contains(new Sum(check.rule().right())))
                .anyMatch(other -> other.in(record).stream().anyMatch(Outcome::holds));
    }

    private static Breach breach(RuleCheck check, Outcome outcome, Explanation explanation) {
        var pointers = Stream.concat(check.result().stream(), check.rule().all(Field.class).stream())
                .filter(field -> outcome.figures().value(field.name()) != null)
                .flatMap(field -> outcome.figures().pointer(field.name()).stream())
                .distinct()
                .toList();
        boolean whole = Amount.isWhole(outcome.computed().value()) && Amount.isWhole(outcome.given().value());
        return new Breach(pointers,
                "the rule " + check.rule().text() + " gives " + outcome.computed().text(whole) + ", but "
                        + check.result().map(Field::name).orElse("its right side") + " is "
                        + outcome.given().text(whole),
                check.result()
                        .filter(_ -> !explanation.supportsGivenResult(check, outcome))
                        .flatMap(field -> outcome.figures().pointer(field.name()))
                        .map(pointer -> Map.of(pointer, outcome.computed().text(whole)))
                        .orElse(Map.of()));
    }
}
