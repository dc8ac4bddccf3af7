package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.documents.InvoiceData;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.source.AnswerValues.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks the values of an answer up in the {@link InvoiceData} of a document. Many right values are only on the pages, because the XML may have
 * little more than the totals. So such a value is in doubt only if the XML has a main value of the same kind that neither the pages nor the answer have.
 */
final class InvoiceLookup {
    /** The code 380 says that a document is an invoice, and must not make a total of 380 found. */
    private static final Pattern CODE = Pattern
            .compile("(?m)^[ \\w/]*(?:(?<!Postcode)Code|LineID)(?: \\(\\w+\\))?: \\d+$");
    private static final Pattern ENTRY = Pattern.compile("( *)([\\w/]+)(?: \\(\\w+\\))*(?:: (.*))?");
    private static final Pattern AMOUNT = Pattern.compile("-?\\d{1,20}(?:\\.\\d{1,20})?");

    /** The main values of an invoice, each with the end of its path in CII or in UBL. */
    private enum Kind {
        TOTAL("(?:GrandTotal|TaxBasisTotal|TaxTotal|DuePayable|TaxInclusive|TaxExclusive|Payable|TaxTotal/Tax)Amount"),
        ITEM_TOTAL("Line(?:Total|Extension)Amount"),
        DATE("(?:^|^/ExchangedDocument)/IssueDate(?:Time)?|/DueDate(?:DateTime)?"),
        ACCOUNT("Payee\\w*FinancialAccount/(?:IBAN)?ID"),
        NUMBER("(?:^|^/ExchangedDocument)/ID");

        private final Pattern path;

        Kind(String end) {
            path = Pattern.compile("(?:" + end + ")$");
        }
    }

    private record MainValue(Kind kind, String file, String text, List<Term> terms) {
        Value value() {
            return new Value("", "", terms);
        }
    }

    private final List<Value> values;
    private final List<Section> pages;
    private final List<Section> data = new ArrayList<>();
    private final Hits hits;
    private @Nullable Map<Kind, MainValue> differences;

    InvoiceLookup(List<Value> values, List<Passage> passages, List<Section> pages) {
        this.values = values;
        this.pages = pages;
        passages.stream()
                .filter(InvoiceData::isIn)
                .forEach(passage -> data.add(new Section(data.size(),
                        new Passage(passage.file(), 0, withoutCodes(passage.text()), false), "",
                        false)));
        // The XML of a credit note has positive amounts where its pages have negative ones.
        hits = data.isEmpty() ? new Hits() : Lookup.search(values.stream().map(Value::withAnySign).toList(), data);
    }

    private static String withoutCodes(String text) {
        var lines = text.split("\n", -1);
        for (int at = 0; at < lines.length; at++) {
            if (lines[at].contains("Code") || lines[at].contains("LineID")) {
                lines[at] = CODE.matcher(lines[at]).replaceAll("");
            }
        }
        return String.join("\n", lines);
    }

    /** For each kind, the first main value that is neither on the pages nor in the answer. It takes a further search, which most answers do not need. */
    private Map<Kind, MainValue> differences() {
        if (differences == null) {
            var answered = values.stream().flatMap(value -> value.anySign().stream()).collect(Collectors.toSet());
            var main = data.stream()
                    .flatMap(section -> mainValues(section.passage).stream())
                    .filter(one -> one.terms().stream().noneMatch(answered::contains))
                    .toList();
            var onPages = Lookup.search(main.stream().map(one -> one.value().withAnySign()).toList(), pages);
            differences = main.stream()
                    .filter(one -> onPages.count(one.value().anySign()) == 0)
                    .collect(Collectors.toMap(MainValue::kind, one -> one, (first, _) -> first));
        }
        return differences;
    }

    private static List<MainValue> mainValues(Passage data) {
        var main = new ArrayList<MainValue>();
        var names = new ArrayList<String>();
        data.text().lines().map(ENTRY::matcher).filter(entry -> entry.matches()).forEach(entry -> {
            names.subList(Math.min(names.size(), entry.group(1).length()), names.size()).clear();
            names.add(entry.group(2));
            var path = "/" + String.join("/", names);
            boolean inItem = names.getFirst().equals(InvoiceData.ITEM);
            Stream.of(Kind.values())
                    .filter(kind -> entry.group(3) != null && inItem == (kind == Kind.ITEM_TOTAL)
                            && kind.path.matcher(path).find())
                    .map(kind -> new MainValue(kind, data.file(), entry.group(3), terms(kind, entry.group(3))))
                    .filter(one -> !one.terms().isEmpty())
                    .forEach(main::add);
        });
        return main;
    }

    /** Pages leave out an amount of 0. */
    private static List<Term> terms(Kind kind, String text) {
        if (kind != Kind.TOTAL && kind != Kind.ITEM_TOTAL) {
            return ValueTerms.of(TextNode.valueOf(text));
        }
        return AMOUNT.matcher(text).matches() && new BigDecimal(text).signum() != 0
                ? ValueTerms.of(DecimalNode.valueOf(new BigDecimal(text)))
                : List.of();
    }

    Optional<Hits.Hit> find(Value value) {
        return hits.nearest(value.terms(), 0);
    }

    /** Returns why a value that is on the pages is to check. */
    Optional<String> doubt(Value value) {
        if (data.isEmpty() || hits.count(value.anySign()) > 0) {
            return Optional.empty();
        }
        return kinds(value).flatMap(kind -> Stream.ofNullable(differences().get(kind)))
                .findFirst()
                .map(other -> "it is not in " + other.file() + ", which prevails over the pages and has "
                        + other.text());
    }

    private static Stream<Kind> kinds(Value value) {
        boolean inList = !value.element().isEmpty();
        return value.terms().stream().flatMap(term -> switch (term) {
            case Term.Amount _,Term.Numeral _ -> Stream.of(inList ? Kind.ITEM_TOTAL : Kind.TOTAL);
            case Term.Day _ when !inList -> Stream.of(Kind.DATE);
            case Term.Words(var folded) when TextSearch.IBAN.matcher(folded).matches() -> Stream.of(Kind.ACCOUNT);
            case Term.Words(var folded) when !inList
                    && 2 * folded.chars().filter(Character::isDigit).count() >= folded.length() ->
                Stream.of(Kind.NUMBER);
            default -> Stream.empty();
        });
    }
}
