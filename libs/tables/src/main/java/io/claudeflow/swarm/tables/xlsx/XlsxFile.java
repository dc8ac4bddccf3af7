package io.claudeflow.swarm.tables.xlsx;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** A workbook that is being changed. The file from which it comes is only read. Its methods throw {@link NotUpdatableException}. */
public final class XlsxFile implements Closeable {
    private static final int MAX_NAME_CHARS = 31;
    /** The blocks of shape IDs that the notes of a sheet may take. */
    private static final int NOTE_BLOCKS = 4;

    private final @Nullable ZipFile zip;
    private final Parts parts;
    private final String main;
    private final Xml workbook;
    private final SharedTexts texts;
    private final Styles styles;
    private final Map<String, Grid> loaded = new LinkedHashMap<>();
    private final List<Growth> growths = new ArrayList<>();

    private XlsxFile(@Nullable ZipFile zip, Parts parts) {
        this.zip = zip;
        this.parts = parts;
        main = parts.related("", "officeDocument")
                .stream()
                .findFirst()
                .orElseThrow(() -> new NotUpdatableException("it is no Excel workbook"));
        workbook = parts.tree(main);
        if (!workbook.name().equals("workbook") || !workbook.get("xmlns").equals(Parts.MAIN)) {
            throw new NotUpdatableException("it is no ordinary Excel workbook, but has a form such as Strict Open XML");
        }
        if (parts.related(main, "styles").isEmpty()) {
            parts.add(main, "xl/styles.xml", "styles", "spreadsheetml.styles+xml", Xml.of(Styles.BLANK));
        }
        styles = new Styles(parts.tree(parts.related(main, "styles").getFirst()));
        texts = new SharedTexts(parts, main);
    }

    /** Returns a workbook without sheets. */
    public static XlsxFile blank() {
        var parts = new Parts(null, Long.MAX_VALUE);
        parts.add("", "xl/workbook.xml", "officeDocument", "spreadsheetml.sheet.main+xml",
                new Xml("workbook").set("xmlns", Parts.MAIN)
                        .add(new Xml("bookViews").add(new Xml("workbookView")))
                        .add(new Xml("sheets")));
        return new XlsxFile(null, parts);
    }

    /** @param heap how many bytes of the heap the workbook may take */
    public static XlsxFile open(Path file, long heap) throws IOException {
        ZipFile zip;
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException e) {
            throw new NotUpdatableException("it is no Excel workbook, or is damaged or has a password", e);
        }
        try {
            return new XlsxFile(zip, new Parts(zip, heap));
        } catch (RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    /** Counts heap that the caller takes for this workbook. */
    public void charge(long bytes) {
        parts.charge(bytes);
    }

    public Styles styles() {
        return styles;
    }

    public boolean countsDatesFrom1904() {
        return workbook.child("workbookPr").filter(settings -> settings.isSet("date1904")).isPresent();
    }

    /** Whether the workbook has a signature or tracked changes, which become invalid when this class changes it. */
    public boolean isSignedOrTracked() {
        return !parts.related("", "origin").isEmpty() || !parts.related(main, "revisionHeaders").isEmpty();
    }

    /** The names of the sheets that have cells. */
    public List<String> sheets() {
        var worksheets = parts.related(main, "worksheet");
        return entries().stream()
                .filter(entry -> worksheets.contains(partOf(entry)))
                .map(entry -> entry.get("name"))
                .toList();
    }

    private List<Xml> entries() {
        return workbook.ensure("sheets").children("sheet");
    }

    private String partOf(Xml entry) {
        return parts.byId(main, entry.relationship()).orElse("");
    }

    private int position(String sheet) {
        return entries().stream().map(entry -> entry.get("name")).toList().indexOf(sheet);
    }

    /** Returns a sheet, whose changes will be written. All sheets that are to be changed must be read before one of them {@link #grow grows}. */
    public Grid sheet(String name) {
        return loaded.computeIfAbsent(name, _ -> peek(name, Integer.MAX_VALUE));
    }

    /** Returns the first rows of a sheet, for reading. */
    public Grid peek(String name, int rows) {
        var part = partOf(entries().get(position(name)));
        var reader = new GridReader(parts, texts);
        return new Grid(name, part, parts, texts, reader.read(part, rows), reader.rows());
    }

    /**
     * Appends a sheet. If the name is taken, a number is added to it.
     *
     * @param veryHidden whether Excel does not even offer to show the sheet
     */
    public Grid addSheet(String wanted, boolean veryHidden) {
        var name = cut(wanted, MAX_NAME_CHARS);
        for (int number = 2; isTaken(name); number++) {
            name = cut(wanted, MAX_NAME_CHARS - (" " + number).length()) + " " + number;
        }
        var frame = new Xml("worksheet").set("xmlns", Parts.MAIN).add(new Xml("sheetData"));
        var entry = new Xml("sheet").set("name", name)
                .set("sheetId", entries().stream().mapToInt(other -> other.number("sheetId", 0)).max().orElse(0) + 1)
                .set("state", veryHidden ? "veryHidden" : "visible")
                .set("r:id", parts.add(main, "xl/worksheets/sheet%s.xml", "worksheet", "spreadsheetml.worksheet+xml",
                        frame));
        workbook.attributes().putIfAbsent("xmlns:r", Parts.RELATIONSHIPS);
        workbook.ensure("sheets").add(entry);
        var grid = new Grid(name, partOf(entry), parts, texts, frame, new TreeMap<>());
        loaded.put(name, grid);
        return grid;
    }

    private boolean isTaken(String name) {
        return entries().stream().anyMatch(entry -> entry.get("name").equalsIgnoreCase(name));
    }

    private static String cut(String name, int chars) {
        return name.length() <= chars
                ? name
                : name.substring(0, name.offsetByCodePoints(chars + 1, -1)).replaceFirst("'+$", "");
    }

    /** Makes room for new rows, and adapts the formulas, names, charts and pivot tables of the whole workbook. */
    public void grow(Growth growth) {
        growths.add(growth);
        loaded.values().forEach(grid -> grid.apply(growth));
        workbook.child("definedNames").ifPresent(names -> growth.apply(names, ""));
        parts.names()
                .stream()
                .filter(name -> name.matches("xl/(charts/chart|pivotCache/pivotCacheDefinition)[^/]*\\.xml"))
                .forEach(name -> growth.apply(parts.tree(name), ""));
    }

    /** Extends the filter of a sheet to the last row and column, if the sheet has a filter whose headings are in the row {@code header}. */
    public void extendFilter(Grid grid, int header, int lastRow, int lastColumn) {
        grid.extendFilter(header, lastRow, lastColumn);
        grid.filter().ifPresent(area -> {
            var names = workbook.ensure("definedNames", "calcPr", "oleSize", "customWorkbookViews", "pivotCaches",
                    "extLst");
            var sheet = Integer.toString(position(grid.name()));
            names.remove(
                    name -> name.get("name").equals("_xlnm._FilterDatabase") && name.get("localSheetId").equals(sheet));
            names.add(new Xml("definedName").set("name", "_xlnm._FilterDatabase")
                    .set("localSheetId", sheet)
                    .set("hidden", 1)
                    .text("'" + grid.name().replace("'", "''") + "'!"
                            + area.toString().replaceAll("([A-Z]+)([0-9]+)", "\\$$1\\$$2")));
        });
    }

    /** Erases the shared strings that no cell uses any more. Otherwise a deleted text would stay in the file unnoticed. */
    private void eraseUnusedTexts() {
        var used = new BitSet();
        for (var name : sheets()) {
            long before = parts.heapLeft();
            (loaded.containsKey(name) ? sheet(name) : peek(name, Integer.MAX_VALUE)).addSharedTexts(used);
            parts.charge(parts.heapLeft() - before);
        }
        texts.keepOnly(used);
    }

    /** Leaves the stream open. */
    public void write(OutputStream out) throws IOException {
        eraseUnusedTexts();
        boolean recalculate = zip != null && loaded.values().stream().anyMatch(Grid::valuesChanged);
        for (var name : sheets()) {
            var part = partOf(entries().get(position(name)));
            var grid = loaded.get(name);
            if (grid != null) {
                grid.notes().save(1 + NOTE_BLOCKS * position(name));
                if (recalculate) {
                    grid.dropResults();
                }
                parts.replace(part, grid::write);
            } else if (recalculate) {
                // The parts are changed one at a time, so that they need not fit into the heap together.
                parts.replace(part, xml -> {
                    long before = parts.heapLeft();
                    var other = peek(name, Integer.MAX_VALUE);
                    growths.forEach(other::apply);
                    other.dropResults();
                    other.write(xml);
                    parts.charge(parts.heapLeft() - before);
                });
            }
        }
        // Excel considers a workbook damaged if the calculation chain has a cell without a formula, and rebuilds a chain that is absent.
        parts.remove(main, "calcChain");
        if (recalculate) {
            workbook.ensure("calcPr", "oleSize", "customWorkbookViews", "pivotCaches", "smartTagPr", "smartTagTypes",
                    "webPublishing", "fileRecoveryPr", "webPublishObjects", "extLst").set("fullCalcOnLoad", 1);
            // Excel would show the earlier sums of a pivot table until a person refreshes it.
            parts.related(main, "pivotCacheDefinition")
                    .stream()
                    .map(parts::tree)
                    .filter(cache -> cache.all().anyMatch(source -> source.is("worksheetSource")))
                    .forEach(cache -> cache.set("refreshOnLoad", 1));
        }
        parts.write(out);
    }

    @Override
    public void close() throws IOException {
        if (zip != null) {
            zip.close();
        }
    }
}
