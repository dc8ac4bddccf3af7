package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.Draft;
import io.claudeflow.swarm.tables.book.Mark;
import io.claudeflow.swarm.tables.book.StoreState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Writes, edits and updates a workbook. The columns A to E are item, payer, total, confirmed and the key. */
abstract class WorkbookFixture {
    static final long HEAP = 50_000_000;
    static final String A = "a Ada 11";
    static final String B = "b Bob 12";
    static final String C = "c Cyd 13";
    static final String D = "d Dan 14";
    static final StoreState SCRIPT = new StoreState(_ -> true, true, false, _ -> false);
    static final StoreState REDONE = new StoreState(_ -> true, true, true, _ -> true);

    Path file = Path.of("");

    @BeforeEach
    void writeThreeRows(@TempDir Path folder) throws IOException {
        file = folder.resolve("t.xlsx");
        create(table(A, B, C));
    }

    /** Each item is its name, its payer and its total, of which the last two are its content unless a fourth word is. One that has only a name has failed. */
    static OutputTable table(String... items) {
        var rows = new ArrayList<List<JsonCells.Cell>>();
        var origins = new ArrayList<OutputTable.Origin>();
        for (var item : items) {
            var words = item.split(" ", -1);
            boolean failed = words.length == 1;
            origins.add(new OutputTable.Origin(rows.size(), words[0], OutputTable.Lookup.NONE,
                    failed ? "" : words.length > 3 ? words[3] : words[1] + words[2], "", "", failed));
            rows.add(List.of(JsonCells.Cell.of(words[0]), failed ? JsonCells.Cell.EMPTY : JsonCells.Cell.of(words[1]),
                    failed ? JsonCells.Cell.EMPTY : new JsonCells.Cell(words[2], JsonCells.Type.NUMBER)));
        }
        var fields = List.of("item", "payer", "total");
        return new OutputTable(fields, fields, rows, 0, false, origins, Map.of("payer", "/payer", "total", "/total"),
                List.of());
    }

    String update(String... items) throws IOException {
        return update(WorkbookDrafts.of(table(items)), StoreState.COMPLETE);
    }

    String update(List<Draft> drafts, StoreState store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        Book.Report report;
        try (var book = Book.open(file, HEAP)) {
            report = book.write(drafts, store, bytes);
        }
        Files.write(file, bytes.toByteArray());
        return report.notices() + " " + report.warnings() + (report.toCheck() ? " TO_CHECK" : "")
                + (report.loss() == null ? "" : " COPY");
    }

    XSSFWorkbook open() throws IOException {
        return new XSSFWorkbook(new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    void edit(Consumer<XSSFSheet> change) throws IOException {
        try (var workbook = open(); var out = Files.newOutputStream(file)) {
            change.accept(workbook.getSheetAt(0));
            workbook.write(out);
        }
    }

    static XSSFCell cell(XSSFSheet sheet, String address) {
        var at = new CellReference(address);
        var row = sheet.getRow(at.getRow()) == null ? sheet.createRow(at.getRow()) : sheet.getRow(at.getRow());
        return row.getCell(at.getCol(), Row.MissingCellPolicy.CREATE_NULL_AS_BLANK);
    }

    /** A formula is shown in place of its result. */
    static String text(XSSFCell cell) {
        var formatter = new DataFormatter();
        formatter.setUseCachedValuesForFormulaCells(false);
        return formatter.formatCellValue(cell);
    }

    /** Exchanges the values of two cells. */
    static void swap(XSSFSheet sheet, String one, String other) {
        var texts = List.of(text(cell(sheet, other)),
                text(cell(sheet, one)));
        for (int at = 0; at < 2; at++) {
            var cell = cell(sheet, at == 0 ? one : other);
            if (texts.get(at).matches("[0-9]+")) {
                cell.setCellValue(Double.parseDouble(texts.get(at)));
            } else {
                cell.setCellValue(texts.get(at));
            }
        }
    }

    /** The cells below the headings that are neither empty nor keys, with their marks. */
    List<String> rows() throws IOException {
        try (var workbook = open()) {
            var sheet = workbook.getSheetAt(0);
            return IntStream.rangeClosed(1, sheet.getLastRowNum())
                    .mapToObj(row -> IntStream.range(0, 10)
                            .mapToObj(column -> shown(cell(sheet, new CellReference(row, column).formatAsString())))
                            .filter(text -> !text.isEmpty() && !text.matches("k\\p{XDigit}{12}"))
                            .collect(Collectors.joining(" ")))
                    .toList();
        }
    }

    static String shown(XSSFCell cell) {
        var colour = cell.getCellStyle().getFillForegroundXSSFColor();
        var text = text(cell).replaceFirst("[:,].*", "");
        for (var mark : Mark.values()) {
            if (colour != null && ("FF" + mark.colour()).equals(colour.getARGBHex())) {
                return text + "[" + mark + "]";
            }
        }
        return text;
    }

    String note(String address) throws IOException {
        try (var workbook = open()) {
            return cell(workbook.getSheetAt(0), address).getCellComment().getString().getString();
        }
    }

    /** The JSON of the hidden sheet. */
    String record() throws IOException {
        try (var workbook = open()) {
            var sheet = workbook.getSheet(OwnParts.RECORD_SHEET);
            var base64 = IntStream.rangeClosed(1, sheet.getLastRowNum())
                    .mapToObj(row -> text(sheet.getRow(row).getCell(0)))
                    .collect(Collectors.joining());
            return new String(new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64)))
                    .readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The item A with a row for each part. */
    static OutputTable lines(String... parts) {
        var fields = List.of("item", "payer", "total", "lines.part");
        var rows = Stream.of(parts)
                .map(part -> Stream.concat(table(A).rows().getFirst().stream(), Stream.of(JsonCells.Cell.of(part)))
                        .toList())
                .toList();
        var origins = IntStream.range(0, parts.length)
                .mapToObj(at -> new OutputTable.Origin(0, "a", OutputTable.Lookup.NONE, "Ada11", "/lines/" + at,
                        "{\"part\":\"" + parts[at] + "\"}", false))
                .toList();
        return new OutputTable(fields, fields, rows, 0, false, origins,
                Map.of("payer", "/payer", "total", "/total", "lines.part", "/lines/*/part"), List.of());
    }

    void create(OutputTable table) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            TableFormat.XLSX.write(table, out, _ -> {});
        }
    }

    List<String> edits() {
        return EarlierWorkbook.read(file, HEAP, Set.of(), _ -> Set.of(), _ -> {})
                .edits()
                .stream()
                .map(edit -> edit.item() + edit.path() + "=" + edit.value().text())
                .toList();
    }
}
