package io.claudeflow.swarm.documents.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LookupTest {
    private static JsonNode json(String text) {
        return Json.read(text, JsonNode.class);
    }

    private static Lookup lookUp(String answer, String text) {
        return Lookup.inDocument(json(answer), json("{}"), List.of(new Passage("", 0, text, false)));
    }

    /** Each case has a text in which ¶ ends a line, the values that it has, and values that it does not have. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Total EUR 34,73 | 34.73, "34.73", "34,73 €" | 347.3, 3473, 34, 73, -34.73, "3473", "34", "-34.73"
            1.234,50 | 1234.5, "1,234.50" | 234.5, 1.234
            $1,234.50. | 1234.5 | 1234
            1 234,5 | 1234.5 | 234.5, 1
            CHF1'234.50 or Rs.12,34,567.00 | 1234.5, 1234567 | 567
            2  150,00 | 2, 150 | 2150
            155012 A5501 5501B7 | 155012, "155012" | 5501, "5501"
            1.234 | 1234, 1.234 | 234
            1.234 for 9,90 | 1234, "1.234" | 1.234
            1.234 for 9.90 | 1.234 | 1234
            0.125 and .75 | 0.125, 0.75 | 125, 75
            -5.10  (6.20)  7.30-  −$8.40  EUR-9.50  - 1.60 | -5.1, -6.2, -7.3, -8.4, -9.5, -1.6 | 5.1, 6.2, 7.3, 8.4, 9.5, 1.6
            ￥１２，３４５ ١٬٢٣٤٫٥٠ 7，800 | 12345, "１２，３４５", 1234.5, "١٬٢٣٤٫٥٠", 800 | 12, 345, 50, 7800
            ▲1,200 △300 ./. 13 and 14 | -1200, 1200, -300, -13 | -14
            Balance -100 | "-100" | "100"
            RE-4711, 10-20, 50,- and (19%) | 4711, 10, 20, 50, 19, 0.19 | -4711, -10, -20, -50, -19
            25/12/2018 15:28:00  Total 9.00 | 9, 2018, "15:28:00" | 15.00, 28, 0, 25, 12, 2018.00
            Dec 25  9h30  17/11  04 JUL  10.45 am  13.06. Tea  7.50 am 3. Mai | 7.5 | 25, 9, 30, 17, 11, 4, 10.45, 13.06, 3
            On 15/3 and 7/28, rated 4/5 | 4, 5 | 15, 3, 7, 28
            5 Set  Jan  15  VAT 6:12.50  Mar 14.20 and 11.05. | 5, 15, 6, 12.5, 14.2, 11.05 | 14, 12
            for two years, a three (3) year term, twenty-four months | "2 years", 2, "3 years", "three years", 24, "24 months" | "4 months", 4, 20, "2 months"
            15 : 28 : 00  45:10:00  le 16 janvier  17 de marzo  12/2027  2026-11 | 2027, 2026 | 15, 28, 45, 16, 17, 12, 11
            {ada, alan}@example.org | "ada@example.org", "alan@example.org" | "bob@example.org", "ada@example.com"
            All amounts in millions USD, fee 1000 USD | "in-millions USD" | "in-thousands USD"
            nach einem Jahr | "1 Jahr" | "2 Jahre"
            5 days, zwei Jahre, two hundred and six, once | "five days", "2 Jahre" | 2, 6, 11, "six days"
            until the second anniversary, $1.5 million | "2 years", 1500000, 1.5 | "3 years", "2 months", 15000000
            Acme Incorporated and Bolt Ltd. | "Acme Inc.", "Bolt Limited" | "Acme Corp."
            Bob pays IBM in Canada | "Bob", "IBM" | "Ada", "SAP", "ada", "BP", "PwC", "H&M"
            thirty (30) days, Fee - 5.00, 12kg | 30, 5, 12 | 3
            name,count,price¶Nut,3,45 | 3, 45 | 3.45
            Account 7¶¶Date,Text,Amount¶2030-01-01,Orbit 12345,678.90¶Total 1,234.50 | "Orbit 12345", 678.9, 1234.5 | 234.5
            03/04/2024 | "2024-03-04", "2024-04-03", 2024 | "2023-03-04", 3
            03/04/2024 to 25/04/2024 | "2024-04-03" | "2024-03-04"
            03/04/24 to 04/25/24 | "2024-03-04" | "2024-04-03"
            01.04.2024-13.04.2024 | "2024-04-01", "13.04.2024" | "2024-01-04", "2024-04-03"
            March 3rd, 2024 and 5. März 2023 | "2024-03-03", "2023-03-05" | "2023-03-03", "2024-03-05", "2024-03-20"
            1er février 2024, 2 de mayo de 2024, 07-JUN-24 | "2024-02-01", "2024-05-02", "2024-06-07" | "2024-02-02"
            5 января 2024, 2024年3月4日, 20240506 | "2024-01-05", "2024-03-04", "2024-05-06" | "2024-04-03"
            Invoice 7  March 15, 2024 | "2024-03-15", 7 | "2015-03-07"
            Until 31 Jul 2023¶02/07  Shop¶25/07  Bar¶04 JUL  12.50 | "2023-07-02", "2023-07-04", 12.5 | "2023-02-07", "2024-07-02"
            Statement of 15 Jan 2024¶14 DEC  Shop¶03 JAN  Bar | "2023-12-14", "2024-01-03" | "2024-12-14", "2023-01-03"
            Statement for January 2024¶14 DEC  Shop | "2023-12-14" | "2024-12-14"
            Statement of Jan 15, 2024¶Dec 23 Dec 24 Shop¶Dec 31 Jan 02 Bar | "2023-12-23", "2023-12-24", "2023-12-31", "2024-01-02" | "2024-12-23", "2002-01-31"
            Dated 2023-12-20, due Jan 14 | "2024-01-14" | "2025-01-14", "2023-01-14"
            Statement of 15 Jan 2024¶28 DEC  Shop¶valid until 31 Dec 2024 | "2023-12-28", "2024-12-31" | "2024-12-28"
            Statement of 15 Jan 2024¶28 DEC  Shop¶Your card expires Dec 2024 | "2023-12-28" | "2024-12-28"
            Statement of 15 Jan 2024¶28 DEC  Shop¶Valid from 1 Jan 2024 to 31 Dec 2024 | "2023-12-28" | "2024-12-28"
            Statement of 15 Jan 2024¶28 DEC  Shop¶Use your points by 30 Nov 2024 | "2024-01-15" | "2024-12-28", "2023-12-28"
            Dec 16, 2023 - Jan 15, 2024¶28 DEC  Shop¶Use your points by 30 Nov 2024 | "2023-12-28" | "2024-12-28"
            Statement of 15 Jan 2024¶14 DEC Shop¶28 DEC 24 Hour Fitness¶Dec 29 24 Hour Fitness | "2023-12-14" | "2024-12-14", "2024-12-28", "2024-12-29"
            Printed 15 Jan 2024¶03 Mar 23 Shop¶04 Mar 23 Cafe¶05 Apr 23 Rent | "2023-03-03", "2023-04-05" | "2024-03-03"
            15 Jan 24 Page 1¶28 DEC  Shop | "2024-01-15", "2023-12-28" | "2024-12-28"
            Period 01/2024¶28 DEC  Shop¶03 JAN  Bar | "2023-12-28", "2024-01-03" | "2024-12-28"
            Period 2024-01¶28 DEC  Shop¶03 JAN  Bar | "2023-12-28", "2024-01-03" | "2024-12-28"
            Period Jan '24¶28 DEC  Shop¶03 JAN  Bar | "2023-12-28", "2024-01-03" | "2024-12-28", "2024-01-24"
            INV-2024-01¶28 DEC  Shop | "INV-2024-01" | "2023-12-28", "2024-12-28"
            1 Jan 2024 to 31 Dec 2024, printed 5 Jan 2025¶14 JAN¶20 DEC | "2024-01-14", "2024-12-20" | "2025-01-14", "2023-12-20"
            2024-03-04 at 2:30 pm | "2024-03-04T14:30:00Z", "2024-03-04T00:00:00" | "2024-03-04T02:30:00", "2024-02-30"
            MÜLLER & Söhne G.m.b.H., Hauptstraße | "Müller Söhne GmbH", "HAUPTSTRASSE" | "Müll", "Straße"
            DE89 3704 0044, INV/2023/0017 | "DE8937040044", "inv 2023-0017" | "DE893704004", "INV/2023", "INV/2023/017"
            RE-2024-A17, Tea 1kg/bag, no. 00123 | "RE-2024-A17", "Tea 1kg", "00123", 123 | "RE-2024", "123"
            DE89 3704 0044 0532 0130 00 12 Main St | "DE89370400440532013000" | "DE89370400440532"
            Flour 12.5 kg  12  34  123 | "flour 12,5kg" | "Flour 125 kg", "1234", "00123"
            请付款给北京公司共100元 | "北京公司", 100 | "上海公司"
            Acme Trading    Number 7¶                Page 1¶Company Ltd     Due now | "Acme Trading Company Ltd" | "Acme Trading Due"
            Transfer of the renewed 403,39 10.000,00¶interest | "Transfer of the renewed interest" | "Transfer of interest"
            paid to Acme Tra-¶ding today | "Acme Trading" | "Acme today"
            """)
    void findsAValueInAnyNotationButNoOtherValue(String text, String present, String absent) {
        var page = text.replace('¶', '\n');
        var found = lookUp("[" + present + "]", page);
        var missing = lookUp("[" + absent + "]", page);

        assertEquals(json("[" + present + "]").size(), found.found().size(), text + " lacks " + found.missing());
        assertEquals(json("[" + absent + "]").size(), missing.missing().size(), text + " has " + missing.found());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            06/10/2026                   | true
            06-10-26 14:30               | true
            06/10 until 1 Nov 2026       | true
            06/10/2026 to 25/10/2026     | false
            06/10/2026 (6 October 2026)  | false
            06.10.2026                   | false
            2026-10-06                   | false
            """)
    void aDateIsOpenUntilItsDocumentShowsTheOrder(String text, boolean open) {
        var lookup = lookUp("[\"2026-10-06\"]", text);

        assertEquals(List.of(), lookup.missing());
        assertEquals(open ? Map.of("/0", DateOrder.OPEN) : Map.of(), lookup.openDates());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Total 12,00 €                                             | 2026-10-06
            TOTAL RM29.95                                             | 2026-10-06
            Austin, TX 78701; $12.00                                  | 2026-06-10
            Austin, TX 78701; Miami, FL 33101; SWIFT CHASUS33; $12.00 | 2026-06-10
            Bill to Austin, TX 78701; our IBAN DE02 1203; $12.00      |
            Seattle, WA 98109; total 12,00 €                          |
            Boise, ID 83702; $12.00                                   | 2026-06-10
            Auckland; Customer ID 48213; Invoice IN 10234; $12.00     |
            Customer ID 48213; total 12,00 €                          | 2026-10-06
            Pune, USD 12.00                                           |
            EUROPA FARM 12.00, Rm 12                                  |
            """)
    void onlyTheReadingOfTheDocumentsCountryIsUsual(String signs, @Nullable String usual) {
        var otherwise = usual == null ? DateOrder.OPEN : DateOrder.UNUSUAL;
        for (var date : List.of("2026-10-06", "2026-06-10")) {
            assertEquals(Map.of("/0", date.equals(usual) ? DateOrder.USUAL : otherwise),
                    lookUp("[\"" + date + "\"]", "06/10/2026\n" + signs).openDates());
        }
    }

    @Test
    void aStatementMayLeaveOutTheDotAfterAMonth() {
        var text = "Auszug vom 31.03.2026\n27.03 Miete 2.000,00\nZinsen 28.03\n";

        assertEquals(List.of("/1"), lookUp("[\"2026-03-27\", \"2026-03-28\"]", text).missing());
    }

    @Test
    void aRepeatedLineItemNeedsALineOfItsOwn() {
        var answer = Collections.nCopies(3, "{\"part\": \"Bolt\", \"price\": 5}").toString();

        assertEquals(List.of("/2/part"), lookUp(answer, "Bolt  5.00\nBolt  5.00\nNuts  5.00").missing());
    }

    @Test
    void aPlaceHasItsFilePageLineAndExcerpt() {
        var lookup = Lookup.inDocument(json("{\"a/b\": -1234}"), json("{}"),
                List.of(new Passage("", 0, "9.90 and -1.234", false),
                        new Passage("a.pdf", 2, "9,90\n  Total      -1.234 EUR\nEnd", false)));

        assertEquals(Map.of("/a~1b", new Place("a.pdf", 2, 2, "", "Total  ", "-1.234", " EUR")), lookup.found());
    }

    @Test
    void choicesCodesLongTextsAndExcludedFieldsAreNotLookedUp() {
        var schema = json(
                """
                        {"$defs": {"Line": {"properties": {"sum": {"x-source": false}, "kind": {"anyOf": [{"enum": ["goods"]}, {"type": "null"}]}}}},
                         "allOf": [{"$ref": "#"}], "properties": {"lines": {"items": {"$ref": "#/$defs/Line"}}, "notes": {"x-source": false}}}""");
        var answer = json(
                """
                        {"lines": [{"sum": 1, "kind": "goods", "price": 2}], "notes": ["late"], "paid": true, "currency": "EUR", "in": ["DEU", "CA", "Yes", "pcs", "NOT_FOUND"], "due": null, "summary": "%s"}"""
                        .formatted("x".repeat(101)));

        assertEquals(new Lookup(Map.of(), List.of("/lines/0/price"), Map.of(), Map.of(), false),
                Lookup.inDocument(answer, schema, List.of()));
        assertTrue(lookUp("{\"a\": null, \"b\": [], \"c\": \" \"}", "text").emptyAnswer());
    }

    @Test
    void aRowIsSearchedCellByCellWithoutItsSecrets() {
        var lookup = Lookup.inRow(json("[12.5, 1.234, 1234, \"weight\"]"), json("{}"),
                json("{\"note\": \"Hi\\n12,50 hunter2\", \"weight\": 1.234}"),
                text -> text.replace("hunter2", "***"));

        assertEquals(new Place("", 0, 2, "note", "", "12,50", " ***"), lookup.found().get("/0"));
        assertEquals(List.of("/2", "/3"), lookup.missing());
    }

    @Test
    void eachOfThousandsOfLineItemsIsFoundOnItsOwnLine() {
        var text = IntStream.range(0, 2_000)
                .mapToObj(at -> "Part P" + at + "   1   9,90")
                .collect(Collectors.joining("\n"));
        var answer = IntStream.range(0, 2_000)
                .mapToObj(at -> "{\"count\": 1, \"price\": 9.9, \"name\": \"Part P" + at + "\"}")
                .toList();

        assertEquals(IntStream.range(0, 6_000).mapToObj(at -> at / 3 + 1).toList(),
                lookUp(answer.toString(), text).found().values().stream().map(Place::line).toList());
    }
}
