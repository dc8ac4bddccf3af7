package io.claudeflow.swarm.jobs.table.sums;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.sums.TableSums.Breach;
import io.claudeflow.swarm.tables.book.TableRules;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON of the answers has single quotation marks. */
class TableSumsTest {
    private static final String NET_AND_TAX = "net + tax = total";
    private static final String LINES = "sum(lines.amount) = net";
    private static final String INVOICE = """
            Invoice 2030-17 of 04.03.2030
            Bolts     4   12.50    50.00
            Nuts     10    7.31    73.10
            Washers   2   10.00    20.00
            Subtotal              143.10
            Discount               14.31
            Freight                 6.90
            Net                   135.69
            VAT 7 %                 3.50
            VAT 19 %               16.28
            Deposit                25.00
            Total                 180.47
            Cash                  200.00
            Change                 19.53
            """;

    private final Random random = new Random(1);

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    private static TableSums sampled(List<String> answers) {
        var sums = new TableSums(List.of());
        answers.forEach(answer -> sums.addToSample(json(answer)));
        return sums;
    }

    private static List<String> found(String... answers) {
        return sampled(List.of(answers)).choose(TableRules.NONE, TableRules.NONE, true).found();
    }

    private static TableRules stated(String... rules) {
        return new TableRules(List.of(rules), List.of(), List.of());
    }

    private static List<String> reasons(TableSums sums, String answer, String text) {
        return sums.breaches(json(answer), text).stream().map(Breach::reason).toList();
    }

    /** Each name of the rule is a field, even if the answer has no value for it. */
    private static List<Breach> breaches(String rule, String answer, String text) {
        var sums = sampled(List.of(answer.replace("null", "1").replace("[]", "[{'amount': 1}]")));
        sums.choose(stated(rule), TableRules.NONE, false);
        assertEquals(List.of(rule), sums.applied().stated());
        return sums.breaches(json(answer), text);
    }

    @Test
    void aResultThatTheDocumentHasIsNotReplacedByOneThatItLacks() {
        var text = "Paper 910.00\nInk 40.00\nSubtotal 950.00\nVAT 190.00\nTotal 1140.00\n";

        assertEquals(Map.of(), computed(LINES, "{'lines': [], 'net': 950}", text));
        assertEquals(Map.of(), computed(LINES, "{'lines': [{'amount': 910}], 'net': 950}", text));
        assertEquals(Map.of(), computed(NET_AND_TAX, "{'net': 950, 'tax': 19, 'total': 1140}", text));
        assertEquals(Map.of("/total", "1140"), computed(NET_AND_TAX, "{'net': 950, 'tax': 190, 'total': 950}", text));
        assertEquals(Map.of("/total", "1140"), computed(NET_AND_TAX, "{'net': 950, 'tax': 190, 'total': 7}", ""));
        assertEquals(Map.of("/net", "950"),
                computed(LINES, "{'lines': [{'amount': 910}, {'amount': 40}], 'net': 190}", text));
    }

    private static Map<String, String> computed(String rule, String answer, String text) {
        return breaches(rule, answer, text).getFirst().computed();
    }

    @Test
    void anEmptyTaxIsRightOnlyIfTheSumAddsUpWithoutIt() {
        var sums = sampled(List.of("{'net': 100, 'tax': 19, 'total': 119}"));
        sums.choose(stated("net + tax = total"), TableRules.NONE, false);
        assertEquals(Set.of("/tax"), sums.rightlyEmpty(json("{'net': 100, 'tax': null, 'total': 100}")));
        assertEquals(Set.of(), sums.rightlyEmpty(json("{'net': 100, 'tax': null, 'total': 119}")));
        assertEquals(Set.of(), sums.rightlyEmpty(json("{'net': null, 'tax': null, 'total': 119}")));
    }

    private static String invoice(String net, String tax, String total, String amounts) {
        return "{'net': %s, 'tax': %s, 'total': %s, 'lines': [%s]}".formatted(net, tax, total,
                amounts.replaceAll("\\S+", "{'amount': $0},").replaceFirst(",$", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a + b = c         | {'a': 0.1, 'b': 0.2, 'c': 0.3}             |
            a + b = c         | {'a': 10.01, 'b': 1.9, 'c': 11.92}         |
            a + b = c         | {'a': 10.01, 'b': 1.9, 'c': 11.93}         | gives 11.91, but c is 11.93
            c = a + b         | {'a': 100, 'b': 19, 'c': 100}              | gives 119, but c is 100
            a - b = c         | {'a': 100, 'b': null, 'c': 100}            |
            a - b = c         | {'a': 100, 'b': null, 'c': 90.5}           | gives 100.00, but c is 90.50
            a + b = c         | {'a': null, 'b': 19, 'c': 119}             |
            a * b = c         | {'a': 3, 'b': null, 'c': 10}               |
            a * b = c         | {'a': 3, 'b': 3.33, 'c': 10}               |
            a * b = c         | {'a': 10000, 'b': 0.19, 'c': 1920}         | gives 1900, but c is 1920
            a * 0.08 = c      | {'a': 1234, 'c': 98}                       |
            a / b = c         | {'a': 3, 'b': 0, 'c': 10}                  |
            sum(l.amount) = c | {'l': [], 'c': 5}                          | gives 0, but c is 5
            sum(l.a) = sum(l.b) | {'l': [{'a': 5, 'b': null}, {'a': null, 'b': 6}]} | gives 5, but its right side is 6
            sum(l.a * l.b) = c | {'l': [{'a': 2, 'b': 1.5}, {'a': 3, 'b': 2}], 'c': 9} |
            sum(o.l.a) = o.c  | {'o': [{'c': 3, 'l': [{'a': 1}, {'a': 2}]}, {'c': 5, 'l': [{'a': 4}]}]} | gives 4, but o.c is 5
            """)
    void aRuleAllowsForRoundingAndForEmptyTerms(String rule, String answer, @Nullable String reason) {
        assertEquals(reason == null ? List.of() : List.of("the rule " + rule + " " + reason),
                breaches(rule, answer, "").stream().map(Breach::reason).toList());
    }

    @Test
    void aHugeExponentCountsAsEmpty() {
        var sums = sampled(List.of("{'a': 1, 'b': 2, 'c': 3}"));
        sums.choose(stated("a + b = c"), TableRules.NONE, false);

        assertEquals(List.of(), reasons(sums, "{'a': 1e999999999, 'b': 2, 'c': 4}", ""));
    }

    @Test
    void oneRightRowOfThreeShowsItsRules() {
        assertEquals(List.of(NET_AND_TAX, LINES), found(invoice("252.1", "47.9", "300", "129.6 122.5"),
                invoice("624.9", "46.25", "624.9", "81.9 48"), invoice("22", "1.54", "22", "22 22")));
    }

    @Test
    void anOptionalTermIsPartOfTheRuleAlthoughFewRowsHaveIt() {
        assertEquals(List.of("net + tax - discount = total"),
                found("{'net': 252.1, 'discount': null, 'tax': 47.9, 'total': 300}",
                        "{'net': 46.68, 'discount': 0, 'tax': 9.34, 'total': 56.02}",
                        "{'net': 535.05, 'discount': 10.7, 'tax': 101.66, 'total': 626.01}"));
    }

    @Test
    void zerosConstantsAndTheQuantityOneShowNoRule() {
        assertEquals(List.of(),
                found("{'net': 252.1, 'tax': 0, 'total': 252.1}", "{'net': 46.68, 'tax': 0, 'total': 46.68}"));
        assertEquals(List.of(), found(Collections.nCopies(50, "{'a': 1, 'b': 19, 'c': 20}").toArray(String[]::new)));
        assertEquals(List.of(LINES), found(Stream
                .of("12.34, 'amount': 12.34}, {'at': 2, 'count': 1, 'price': 5.67, 'amount': 5.67}], 'net': 18.01",
                        "88.1, 'amount': 88.1}, {'at': 2, 'count': 1, 'price': 1.11, 'amount': 1.11}], 'net': 89.21")
                .map(rest -> "{'lines': [{'at': 1, 'count': 1, 'price': " + rest + "}")
                .toArray(String[]::new)));
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 1000", "3, 20, 100000", "12, 20, 100", "400, 20, 5", "400, 3, 5"})
    void randomNumbersShowNoRule(int rows, int columns, int bound) {
        assertEquals(List.of(), found(Stream.generate(() -> IntStream.range(0, columns)
                .mapToObj(at -> "'c" + at + "': " + (1 + random.nextInt(bound)))
                .collect(Collectors.joining(", ", "{", "}"))).limit(rows).toArray(String[]::new)));
    }

    @Test
    void linesMayAddUpToTheNetAmountOrToTheTotal() {
        var sums = sampled(List.of(invoice("252.1", "47.9", "300", "129.6 122.5"),
                invoice("46.68", "9.34", "56.02", "45.93 0.75")));
        sums.choose(TableRules.NONE, TableRules.NONE, true);

        assertEquals(List.of(), reasons(sums, invoice("41.42", "2.48", "43.9", "23 20.9"), ""));
        assertEquals(List.of("the rule " + LINES + " gives 23.00, but net is 41.42"),
                reasons(sums, invoice("41.42", "2.48", "43.9", "23"), ""));
        assertEquals(List.of(), reasons(sums, invoice("78.3", "4.7", "83", "55 29"),
                "Rods  55.00\nBrackets  29.00\nSubtotal  84.00\nDiscount  1.00\nTotal  83.00\n6 %  78.30  4.70"));
        assertEquals(1, reasons(sums, invoice("543", "29.87", "572.87", "495"),
                "Oil  495.00\nJam  48.00\nNet total  543.00\nBase  48.00\nVAT  29.87\nTotal  572.87").size());
        assertEquals(List.of("the rule sum(lines.amount) = total gives 23.00, but total is 43.90"),
                reasons(sums, invoice("null", "2.48", "43.9", "23"), ""));
    }

    @Test
    void aRuleFromTaxFreeReceiptsAllowsForATaxOnTopButNotForOneTakenOff() {
        var receipt = "{'tax': %s, 'total': %s, 'lines': [{'amount': 20.89}, {'amount': 4.26}]}";
        var sums = sampled(List.of(receipt.formatted("0", "25.15")));
        sums.choose(TableRules.NONE, TableRules.NONE, true);

        assertEquals(List.of(), reasons(sums, receipt.formatted("1.51", "26.66"), ""));
        assertEquals(1, reasons(sums, receipt.formatted("1.42", "23.73"), "").size());
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRunningBalanceIsFoundInEitherOrderAndAcrossLinesWithoutABalance(boolean newestFirst) {
        var lines = new ArrayList<String>();
        long balance = 100_000;
        for (int at = 0; at < 5_000; at++) {
            int cents = 1 + random.nextInt(99_999);
            balance += at % 3 == 0 ? 2 * cents : -cents;
            lines.add("{'debit': %s, 'credit': %s, 'balance': %s}".formatted(
                    at % 3 == 0 ? null : BigDecimal.valueOf(at == 4_000 ? cents + 100 : cents, 2),
                    at % 3 == 0 ? BigDecimal.valueOf(2L * cents, 2) : null,
                    at % 7 == 3 ? null : BigDecimal.valueOf(balance, 2)));
        }
        var answer = "{'lines': " + (newestFirst ? lines.reversed() : lines) + "}";
        var sums = sampled(List.of(answer));

        assertEquals(List.of("previous(lines.balance) + lines.credit - lines.debit = lines.balance"),
                sums.choose(TableRules.NONE, TableRules.NONE, true).found());
        // The wrong line has no balance, so the next line shows the difference.
        assertEquals(List.of("/lines/" + (newestFirst ? 998 : 4_001) + "/balance"),
                sums.breaches(json(answer), "").stream().map(breach -> breach.pointers().getFirst()).toList());
    }

    @Test
    void oneStatementShowsThatItsLinesLeadFromTheOpeningToTheClosingBalance() {
        assertEquals(List.of("opening + sum(lines.amount) = closing"),
                found("{'opening': 127.62, 'closing': 816.32, 'lines': [{'amount': 1155.24}, {'amount': -466.54}]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a discount and a charge       | sum(lines.amount) = net | 135.69 | 19.78 | 180.47 | 50 73.1 20    | 0
            a deposit                     | net + tax = total       | 135.69 | 19.78 | 180.47 | 50 73.1 20    | 0
            the net amount for the total  | net + tax = total       | 135.69 | 19.78 | 135.69 | 50 73.1 20    | 1
            the cash for the total        | net + tax = total       | 160.69 | 19.78 | 200    | 50 73.1 20    | 1
            a total that stands nowhere   | net + tax = total       | 135.69 | 19.78 | 158.97 | 50 73.1 20    | 1
            the first line is missing     | sum(lines.amount) = net | 143.1  | 19.78 | 180.47 | 73.1 20       | 1
            the last line is missing      | sum(lines.amount) = net | 143.1  | 19.78 | 180.47 | 50 73.1       | 1
            so it is, before a discount   | sum(lines.amount) = net | 135.69 | 19.78 | 180.47 | 50 73.1       | 1
            a line is doubled             | sum(lines.amount) = net | 135.69 | 19.78 | 180.47 | 50 73.1 20 20 | 1
            """)
    void onlyAmountsBetweenTheTermsAndTheResultExplainADifference(String name, String rule, String net, String tax,
            String total, String amounts, int expected) {
        var answer = invoice(net, tax, total, amounts);

        assertEquals(1, breaches(rule, answer, "").size(), name);
        assertEquals(expected, breaches(rule, answer, INVOICE).size(), name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            60  | 19 | 119 | 1 | Bolts  60.00;Nuts  40.00;Net  100.00;VAT  19.00;Total  119.00
            60  | 19 | 119 | 1 | Bolts  4  15.00  60.00;Nuts  8  5.00  40.00;VAT  19.00;Total  119.00
            60  | 19 | 119 | 0 | Goods  60.00;Freight  40.00;VAT  19.00;Total  119.00
            60  | 19 | 119 | 0 | Subtotal  60.00;Freight  40.00;Net  100.00;VAT  19.00;Total  119.00
            200 | 19 | 226 | 1 | Net  200.00;VAT 7 %  7.00;VAT 19 %  19.00;Total  226.00
            200 | 19 | 226 | 0 | Net  200.00;Freight  7.00;VAT  19.00;Total  226.00
            """)
    void neitherAnItemNorASecondTaxIsACharge(String net, String tax, String total, int expected, String text) {
        assertEquals(expected, breaches(NET_AND_TAX, invoice(net, tax, total, ""), text.replace(';', '\n')).size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | Subtotal  42.40;incl. GST  2.40;Total  42.40
            0 | Subtotal  42.40;Total  42.40;Cash  50.00;GST 6 %  40.00  2.40
            1 | ''
            1 | Subtotal  42.40;Net total  42.40;GST  2.40;Total  44.80
            1 | Subtotal  42.40;Net total  42.40;GST  2.40;Freight  5.00;Total  49.80
            1 | Subtotal  40.00;GST  2.40;Total  42.40;Total due  42.40
            """)
    void aFoundRuleAllowsForASubtotalThatIncludesTheTax(int expected, String text) {
        var answer = invoice("42.4", "2.4", "42.4", "");
        var sums = sampled(List.of(invoice("252.1", "47.9", "300", ""), invoice("46.68", "9.34", "56.02", ""), answer));
        sums.choose(TableRules.NONE, TableRules.NONE, true);

        assertEquals(expected, reasons(sums, answer, text.replace(';', '\n')).size());
        assertEquals(1, breaches(NET_AND_TAX, answer, text.replace(';', '\n')).size());
    }

    @Test
    void eachOfTenThousandEqualElementsGetsItsOwnLine() {
        var text = "Tea  9.99\n".repeat(10_000) + "Subtotal  99900.00\nFreight  4.90\nNet total  99904.90";

        assertEquals(0, breaches(LINES, invoice("99904.9", "0", "0", "9.99 ".repeat(10_000).strip()), text).size());
        assertEquals(1, breaches(LINES, invoice("99904.9", "0", "0", "9.99 ".repeat(9_999).strip()), text).size());
    }

    @Test
    void theRoundingOfAReceiptExplainsADifferenceButItsTaxDoesNot() {
        var receipt = "Tea  2,13\nCake  6,34\nTotal  8,45\nRounding  -0,02\nVAT 7 %  0,55\nNet  7,92\n";
        var answer = "{'total': %s, 'lines': [{'amount': 2.13}, {'amount': 6.34}]}";

        assertEquals(0, breaches("sum(lines.amount) = total", answer.formatted("8.45"), receipt).size());
        assertEquals(0, breaches("sum(lines.amount) = total", answer.formatted("8.45"), "Total  8,45").size());
        assertEquals(1, breaches("sum(lines.amount) = total", answer.formatted("7.92"), receipt).size());
    }

    @Test
    void anyNumberOfDiscountsMayStandAmongTheLinesOfAReceipt() {
        var receipt = "Tea  8.90\nOffer  -0.89\nJam  2.50\nOffer  -0.25\nOil  18.90\nOffer  -7.74\nRye  3.10\nOffer  -0.31\nTotal  24.21";
        var rule = "sum(lines.amount) = total";

        assertEquals(0, breaches(rule, invoice("null", "null", "24.21", "8.9 2.5 18.9 3.1"), receipt).size());
        assertEquals(1, breaches(rule, invoice("null", "null", "24.21", "8.9 18.9 3.1"), receipt).size());
    }

    @ParameterizedTest
    @CsvSource({"20, 4.55, 81.9, 0", "200, 52.52, 105.04, 0", "20, 4.55, 4.55, 1", "19, 4.55, 81.9, 1"})
    void aLineMayHaveADiscountOrThePriceOfAHundredUnits(String count, String price, String amount, int expected) {
        assertEquals(expected, breaches("lines.count * lines.price = lines.amount",
                "{'lines': [{'count': %s, 'price': %s, 'amount': %s}]}".formatted(count, price, amount),
                "Nougat  20  4,55 €  10%  81,90 €\nScrews  200  52,52 € per 100  105,04 €").size());
    }

    @Test
    void aKeptRuleNeedsNoEvidenceAndGivesWayToABetterVariant() {
        var kept = new TableRules(List.of("a + b = c"), List.of(NET_AND_TAX), List.of());

        assertEquals(kept, sampled(List.of(invoice("100", "19", "100", ""))).choose(TableRules.NONE, kept, true));
        assertEquals(List.of("net + tax + freight = total"),
                sampled(List.of("{'net': 535.05, 'tax': 101.66, 'freight': 6.9, 'total': 643.61}"))
                        .choose(TableRules.NONE, kept, true)
                        .found());
    }

    @Test
    void aDroppedRuleDoesNotComeBackInAnyFormUntilItIsStated() {
        var answers = List.of(invoice("252.1", "47.9", "300", "129.6 122.5"),
                invoice("46.68", "9.34", "56.02", "45.93 0.75"));
        var first = sampled(answers).choose(TableRules.NONE, TableRules.NONE, true);
        var drop = List.of("net = sum(lines.amount)");

        var second = sampled(answers).choose(new TableRules(List.of(), List.of(), drop), first, true);

        assertEquals(new TableRules(List.of(), List.of(NET_AND_TAX), drop), second);
        assertEquals(second, sampled(answers).choose(TableRules.NONE, second, true));
        assertEquals(new TableRules(List.of(LINES), List.of(NET_AND_TAX), List.of()),
                sampled(answers).choose(stated(LINES), second, true));
    }
}
