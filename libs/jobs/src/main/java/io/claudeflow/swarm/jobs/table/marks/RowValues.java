package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.source.Readings;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.kit.text.Sha256;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The values of a row in a form that does not depend on how a model has written them, by their columns. */
record RowValues(Map<String, Value> columns) {
    /** A longer text is usually the model's own, and so differs between two readings. */
    private static final int MAX_TEXT_CHARS = 100;
    /** For each column that differs, this many have to agree. */
    private static final int AGREEMENTS_PER_DIFFERENCE = 3;
    private static final int MIN_NAME_CHARS = 3;
    /** Many documents have the same small count or the same year. */
    private static final Pattern COMMON_NUMBER = Pattern.compile("\\d\\d?|(?:19|20)\\d\\d");
    private static final Pattern IDENTIFIER = Pattern.compile("(?:\\p{L}{0,8}+\\d[\\d.]*+){1,12}\\p{L}{0,3}");

    enum Kind {
        AMOUNT,
        DATE,
        /** A text that is mostly a number, as that of an invoice is. */
        IDENTIFIER,
        /** Any other value, which different documents often share. */
        COMMON
    }

    record Value(Kind kind, String text) {
        boolean agreesWith(Value other) {
            // One reading may have the legal form of a company, or the letters before a number.
            return text.equals(other.text) || kind == other.kind && switch (kind) {
                case COMMON -> Math.min(text.length(), other.text.length()) >= MIN_NAME_CHARS
                        && (text.contains(other.text) || other.text.contains(text));
                case IDENTIFIER -> text.equals(withoutPrefix(other.text)) || other.text.equals(withoutPrefix(text));
                case AMOUNT, DATE -> false;
            };
        }

        private static String withoutPrefix(String identifier) {
            return identifier.replaceFirst("^\\p{L}+", "");
        }
    }

    static RowValues of(TableRow row) {
        var columns = new LinkedHashMap<String, Value>();
        row.cells().forEach((column, cell) -> {
            if (cell.isArray()) {
                addList(column, cell, columns);
            } else {
                value(cell).ifPresent(value -> columns.put(column, value));
            }
        });
        return new RowValues(columns);
    }

    /** A list counts as two columns: its first date, and all its numbers. */
    private static void addList(String column, JsonNode list, Map<String, Value> columns) {
        var numbers = new ArrayList<String>();
        Answers.leaves(list, "", (_, leaf) -> {
            if (leaf.isNumber()) {
                numbers.add(Answers.canonical(leaf));
            } else if (!columns.containsKey(column + "/date")) {
                value(leaf).filter(value -> value.kind() == Kind.DATE)
                        .ifPresent(date -> columns.put(column + "/date", date));
            }
        });
        if (!numbers.isEmpty()) {
            columns.put(column, new Value(Kind.AMOUNT, Sha256.hex(String.join(" ", numbers))));
        }
    }

    private static Optional<Value> value(JsonNode cell) {
        if (cell.isNumber()) {
            return Optional.of(new Value(isCommon(cell) ? Kind.COMMON : Kind.AMOUNT, Answers.canonical(cell)));
        }
        var text = cell.asText("");
        var folded = text.length() > MAX_TEXT_CHARS ? "" : Readings.fold(text);
        if (folded.isEmpty()) {
            return Optional.empty();
        }
        boolean identifies = IDENTIFIER.matcher(folded).matches() && !COMMON_NUMBER.matcher(folded).matches();
        return Readings.date(cell)
                .map(date -> new Value(Kind.DATE, date.toString()))
                .or(() -> Optional.of(new Value(identifies ? Kind.IDENTIFIER : Kind.COMMON, folded)));
    }

    private static boolean isCommon(JsonNode number) {
        return number.canConvertToExactIntegral() && number.canConvertToInt()
                && COMMON_NUMBER.matcher(Integer.toString(number.intValue())).matches();
    }

    /**
     * Whether the rows agree in nearly all columns that both have filled. Bills for the same rent differ in their month or their number, and payslips
     * for the same salary in their name, so such a difference needs further evidence.
     *
     * @param rare whether hardly any other row has this row's value of a column
     */
    boolean resembles(RowValues other, Predicate<String> rare) {
        var agreeing = new ArrayList<Kind>();
        var differing = new ArrayList<Kind>();
        boolean sameIdentifier = false;
        for (var column : columns.entrySet()) {
            var own = column.getValue();
            var others = other.columns.get(column.getKey());
            if (others != null && own.agreesWith(others)) {
                agreeing.add(own.kind());
                sameIdentifier |= own.kind() == Kind.IDENTIFIER && rare.test(column.getKey());
            } else if (others != null && isOtherMonth(own, others)) {
                return false;
            } else if (others != null) {
                differing.add(own.kind());
            }
        }
        if (agreeing.size() < Math.max(2, AGREEMENTS_PER_DIFFERENCE * differing.size())) {
            return false;
        }
        return differing.isEmpty() || sameIdentifier && !differing.contains(Kind.IDENTIFIER)
                || differing.size() == 1 && List.of(Kind.AMOUNT, Kind.IDENTIFIER).contains(differing.getFirst())
                        && agreeing.containsAll(List.of(Kind.DATE, Kind.AMOUNT));
    }

    /** A model may have exchanged the day and the month. */
    private static boolean isOtherMonth(Value one, Value other) {
        if (one.kind() != Kind.DATE || other.kind() != Kind.DATE) {
            return false;
        }
        var first = LocalDate.parse(one.text());
        var second = LocalDate.parse(other.text());
        return first.getYear() != second.getYear() || first.getMonth() != second.getMonth()
                && (first.getDayOfMonth() != second.getMonthValue() || first.getMonthValue() != second.getDayOfMonth());
    }
}
