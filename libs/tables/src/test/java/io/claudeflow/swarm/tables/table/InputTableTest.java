package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InputTableTest {
    private static final String TABLE = "zip,name,note\n01067,Zoë,\"a, b; c\nd\"\n#7, x ,=1+1\n";
    private final List<String> notices = new ArrayList<>();

    private InputTable read(String text) {
        return InputTable.read(text.getBytes(StandardCharsets.UTF_8), null, 10, notices::add);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
    void everyWayToSaveATableGivesTheSameRows(String charset) {
        for (var above : List.of("", "Orders\n\n", "Orders,,\n,,\n", "sep=,\n")) {
            for (var separator : List.of(",", ";", "\t")) {
                var text = (above + TABLE + ",,\n\n").replaceAll(",(?! b)", separator).replace("\n", "\r\n");
                assertEquals(
                        List.of("{\"zip\":\"01067\",\"name\":\"Zoë\",\"note\":\"a, b; c\\nd\"}",
                                "{\"zip\":\"#7\",\"name\":\" x \",\"note\":\"=1+1\"}"),
                        InputTable.read(text.getBytes(Charset.forName(charset)), null, 10, notices::add).rows(), text);
            }
        }
        assertEquals(Collections.nCopies(6, "line 1 is left out as a title: Orders"), notices);
    }

    @ParameterizedTest
    @CsvSource({"Shift_JIS,名前,佐藤", "GBK,名称,北京科技有限公司", "windows-1251,Клиент,Иванов"})
    void aTableInTheEncodingOfItsCountryIsRead(String charset, String heading, String cell) {
        var saved = (heading + "\n" + cell + "\n").getBytes(Charset.forName(charset));
        assertEquals(List.of("{\"" + heading + "\":\"" + cell + "\"}"),
                InputTable.read(saved, null, 10, notices::add).rows());
    }

    @Test
    void oneColumnKeepsItsCommas() {
        assertEquals(List.of("{\"text\":\"Good, thanks\"}", "{\"text\":\"Bad, sorry\"}"),
                read("\uFEFFtext\nGood, thanks\nBad, sorry").rows());
        assertEquals(2, read("price\n1,5\n2,5").rows().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"a,b/1,2/1,2,3|line 3 has 3 cells",
        "a,b/1,2/\"3,4|quotation mark after line 2", "a,b|no row", "/|empty", "[{}]|element 1",
        "[{\"a\": 1}, {|after element 1", "[\"a\"]|jq", "PAR1\25x|Parquet", "{\"a\": 1}/{|line 2",
        "a/1/2/3/4/5/6/7/8/9/10/11|more than 10 rows"})
    void aFaultIsNamed(String text, String cause) {
        var message = assertThrows(IllegalArgumentException.class, () -> read(text.replace('/', '\n'))).getMessage();
        assertTrue(String.valueOf(message).contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', value = {"part,mass/,kg/a,1/b,2#a row of units",
        "day,net/date,EUR/2030-01-31,5#a row of units",
        "a|b/---|--:/x|1#a rule", "a,b/a,b/x,y#a repeated header"})
    void aRowThatMayBeNoDataIsNamedAndStaysAnItem(String text, String kind) {
        assertEquals(text.chars().filter(sign -> sign == '/').count(), read(text.replace('/', '\n')).rows().size());
        assertTrue(String.join("\n", notices).matches("line 2 begins with .* if it is " + kind + ".*"),
                notices::toString);
    }

    @Test
    void aMissingValueIsNoUnitAndAFenceInACellStays() {
        assertEquals(2, read("part,mass\na,n/a\nb,2").rows().size());
        assertEquals(List.of("{\"id\":\"1\",\"text\":\"See\\n```\\nls\\n```\\n\"}"),
                read("id,text\n1,\"See\n```\nls\n```\n\"").rows());
        assertEquals(List.of(), notices);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b\nx,y", "[{\"a\": \"x\",\n\"b\": \"y\"}]"})
    void onlyTheContentOfAMarkdownFenceIsRead(String table) {
        assertEquals(List.of("{\"a\":\"x\",\"b\":\"y\"}"),
                read("Sure, here it is:\n\n```text\n" + table + "\n```\nAnything else?").rows());
        assertEquals(List.of("the lines 3 and 6 are a Markdown fence, so only the lines between them are read"),
                notices);
    }

    @Test
    void aJsonArrayKeepsItsDigits() {
        assertEquals(List.of("{\"a\":1.10}", "{\"b\":[2e3]}"), read("[\n {\"a\": 1.10},\n {\"b\": [2e3]}\n]").rows());
    }

    @Test
    void headingsLoseTheirSpacesAndARowOfTotalsIsNamed() {
        assertEquals(List.of("{\"name\":\"tea\",\"price\":\"5\"}", "{\"name\":\"Total\",\"price\":\"5\"}"),
                read(" name ,price\u00A0\ntea,5\nTotal,5").rows());
        assertEquals(List.of("line 3 begins with 'Total', and is an item too; remove it if it is a row of totals"),
                notices);
    }

}
