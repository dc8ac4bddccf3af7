package io.claudeflow.swarm.jobs.table.sums;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The numbers of one record of an answer, or of one element of its lists. One thread uses a record at a time. */
final class Figures {
    /** A number with more digits on either side of its point is no amount, and adding it could take very long. */
    private static final int MAX_DIGITS = 30;

    private final @Nullable Figures parent;
    private final String scope;
    private final Map<String, BigDecimal> values = new LinkedHashMap<>();
    private final Map<String, String> pointers = new HashMap<>();
    /** The elements of each list, by their scope. */
    private final Map<String, List<Figures>> lists = new LinkedHashMap<>();
    private final Map<Sum, Optional<Amount>> sums = new HashMap<>();

    private Figures(@Nullable Figures parent, String scope) {
        this.parent = parent;
        this.scope = scope;
    }

    /**
     * Returns the records of an answer.
     *
     * @param hasRecords whether the answer lists the records of a file. Otherwise the answer is one record
     * @param fields gets the fields that have numbers
     */
    static List<Figures> of(JsonNode answer, boolean hasRecords, NumberFields fields) {
        var listed = answer.path(AnswerSchema.RECORDS);
        return IntStream.range(0, hasRecords ? listed.size() : 1).mapToObj(at -> {
            var record = new Figures(null, "");
            record.add(hasRecords ? listed.path(at) : answer, "", "",
                    hasRecords ? "/" + AnswerSchema.RECORDS + "/" + at : "", fields);
            return record;
        }).toList();
    }

    private void add(JsonNode value, String name, String path, String pointer, NumberFields fields) {
        if (value.isObject()) {
            value.forEachEntry((field, inner) -> {
                var step = AnswerPart.step(field);
                add(inner, NumberFields.child(name, field), path + step, pointer + step, fields);
            });
        } else if (value.isArray()) {
            var elements = new ArrayList<Figures>();
            var inner = path + "/*";
            for (var element : value) {
                var figures = new Figures(this, inner);
                figures.add(element, name, inner, pointer + "/" + elements.size(), fields);
                elements.add(figures);
            }
            lists.put(inner, elements);
        } else if (value.isNumber()) {
            var number = value.decimalValue();
            if (number.scale() <= MAX_DIGITS && (long) number.precision() - number.scale() <= MAX_DIGITS) {
                values.put(name, number);
                pointers.put(name, pointer);
                fields.add(name, scope);
            }
        } else if (value.isNull()) {
            pointers.put(name, pointer);
        }
    }

    String scope() {
        return scope;
    }

    /** Returns the value of a field of this element, or of an element or record around it. Null: the field is empty. */
    @Nullable
    BigDecimal value(String name) {
        var own = values.get(name);
        return own != null || parent == null ? own : parent.value(name);
    }

    /** Returns the JSON pointer of that number or null. */
    Optional<String> pointer(String name) {
        return Optional.ofNullable(pointers.get(name))
                .or(() -> parent == null ? Optional.empty() : parent.pointer(name));
    }

    /** Returns the numbers outside of lists. */
    Collection<BigDecimal> numbers() {
        return values.values();
    }

    /** Returns the lists of that scope below this record or element. An empty list is among them, and a null is not. */
    Stream<List<Figures>> lists(String wanted) {
        return lists.entrySet()
                .stream()
                .filter(list -> NumberFields.isWithin(wanted, list.getKey()))
                .flatMap(list -> list.getKey().equals(wanted)
                        ? Stream.of(list.getValue())
                        : list.getValue().stream().flatMap(element -> element.lists(wanted)));
    }

    /** Returns this object if it has that scope, and otherwise its elements of that scope. */
    Stream<Figures> all(String wanted) {
        return wanted.equals(scope) ? Stream.of(this) : lists(wanted).flatMap(List::stream);
    }

    /** Returns the innermost record or element, beginning with this one, that has the lists of that scope below it. */
    Figures around(String wanted) {
        return parent == null || wanted.startsWith(scope + "/") ? this : parent.around(wanted);
    }

    /** Computes a sum only once, because each element of a long list may ask for it. */
    Optional<Amount> remembered(Sum sum, Supplier<Optional<Amount>> computation) {
        var known = sums.get(sum);
        if (known == null) {
            known = computation.get();
            sums.put(sum, known);
        }
        return known;
    }

    /** Counts this record and all its elements. */
    int size() {
        return 1 + lists.values().stream().flatMap(List::stream).mapToInt(Figures::size).sum();
    }
}
