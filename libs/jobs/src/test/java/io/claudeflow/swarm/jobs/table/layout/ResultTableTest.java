package io.claudeflow.swarm.jobs.table.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.InputTable;
import io.claudeflow.swarm.tables.table.TableFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** The rows of a user's table with their answers, in all three formats of the output. */
class ResultTableTest {
    private final List<String> notices = new ArrayList<>();

    private InputTable read(byte[] saved) {
        return InputTable.read(saved, null, 100, notices::add);
    }

    private byte[] written(TableFormat format, String input, String result) throws IOException {
        var table = read(input.getBytes(StandardCharsets.UTF_8));
        var runs = table.rows()
                .stream()
                .<JsonNode>map(row -> JsonNodeFactory.instance.objectNode()
                        .put("data", row)
                        .put("phase", "Completed")
                        .put("result", result))
                .toList();
        var bytes = new ByteArrayOutputStream();
        format.write(ResultTable.of(new ItemResults(runs, table.columns(), table.semicolons(), true)), bytes,
                notices::add);
        return bytes.toByteArray();
    }

    @Test
    void aWrittenWorkbookKeepsTextAsText() throws IOException {
        var saved = written(TableFormat.XLSX, "a,b\n007,=1+1\n",
                "{\"n\": 2.5, \"id\": 12345678901234567, \"odd\": \"_x0041_\\u0007\", \"warning\": true}");
        assertEquals(List.of(
                "{'a':'007','b':'=1+1','n':'2.5','id':'12345678901234567','odd':'_x0041_\\u0007','result.warning':'TRUE','error':'','warning':''}"),
                read(saved).rows().stream().map(row -> row.replace('"', '\'')).toList());
        try (var zip = new ZipInputStream(new ByteArrayInputStream(saved))) {
            var entry = zip.getNextEntry();
            while (!entry.getName().endsWith("sheet1.xml")) {
                entry = zip.getNextEntry();
            }
            var xml = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(xml.contains("t=\"n\"><v>2.5</v>") && !xml.contains("<f>"), xml);
        }
        written(TableFormat.XLSX, "a\nb\n", "\"" + "x".repeat(40_000) + "\"");
        assertTrue(notices.getLast().startsWith("the cell B2 is cut"));
    }

    @Test
    void aWrittenCsvFileOpensInTheExcelThatHasSavedTheInput() throws IOException {
        assertEquals("\uFEFFname;net;gross;error;warning\r\nZoë;\"1,5\";\"1,79\";;\r\n",
                new String(written(TableFormat.CSV, "name;net\nZoë;1,5\n", "{\"gross\": 1.79}"),
                        StandardCharsets.UTF_8));
        assertEquals("\uFEFFname,result,error,warning\r\n'=A1,yes,,\r\n",
                new String(written(TableFormat.CSV, "name\n=A1\n", "\"yes\""), StandardCharsets.UTF_8));
    }

    @Test
    void jsonLinesKeepTheTypes() throws IOException {
        assertEquals("{'a':'1','a (column 2)':'=2','n':1.10,'list':[1],'none':null,'error':'','warning':''}\n",
                new String(written(TableFormat.JSONL, "a,a\n1,=2\n", "{\"n\": 1.10, \"list\": [1], \"none\": null}"),
                        StandardCharsets.UTF_8).replace('"', '\''));
    }

    private List<String> answered(String text) {
        var table = read(text.getBytes(StandardCharsets.UTF_8));
        return CsvWriter.lines(ResultTable.of(new ItemResults(table.rows()
                .stream()
                .<JsonNode>map(row -> JsonNodeFactory.instance.objectNode()
                        .put("data", row)
                        .put("phase", "Completed")
                        .put("result", "{\"a\": 2.50}"))
                .toList(), table.columns(), false, false))).toList();
    }

    @Test
    void theOutputBeginsWithTheColumnsOfTheInput() {
        assertEquals(List.of(",a,a,error,result.a,result.error,warning", "007,'=A1,\"-1,5\",,2.50,,"),
                answered(";a;a;error\n007;=A1;-1,5;"));
        assertEquals(List.of("n,m,a,error,warning", "1.10,,2.50,,", ",[1],2.50,,"),
                answered("{\"n\": 1.10}\n\n{\"m\": [1]}"));
    }
}
