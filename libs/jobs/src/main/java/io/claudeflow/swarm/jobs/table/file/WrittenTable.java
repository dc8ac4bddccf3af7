package io.claudeflow.swarm.jobs.table.file;

import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Recognizes a saved {@link ResultTable}: a workbook by its record, a kept copy by its name, and any other table of documents by its first two
 * headings and its column of errors. It reads only the beginning, because a folder may have thousands of tables.
 */
public final class WrittenTable {
    private static final int HEAD_BYTES = 16 << 10;
    private static final Pattern TEXT = Pattern
            .compile("\\x{FEFF}?item[,;]phase[,;](.*[,;])?error\\b|\\{\"item\": ?\".*\", ?\"phase\":");

    private WrittenTable() {}

    /** False also for a file that cannot be read. */
    public static boolean matches(Path file) {
        var name = file.toString().toLowerCase(Locale.ROOT);
        try {
            if (EarlierFile.isCopy(name)) {
                return true;
            }
            return name.endsWith(".xlsx")
                    ? isWorkbook(file)
                    : TableFile.isName(name) && TEXT.matcher(head(Files.newInputStream(file))).lookingAt();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Excel moves the texts from the sheet to the shared strings when it saves the workbook. */
    private static boolean isWorkbook(Path file) throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            var workbook = zip.getEntry("xl/workbook.xml");
            if (workbook != null
                    && head(zip.getInputStream(workbook)).contains("name=\"" + OwnParts.RECORD_SHEET + "\"")) {
                return true;
            }
            for (var part : List.of("xl/worksheets/sheet1.xml", "xl/sharedStrings.xml")) {
                var entry = zip.getEntry(part);
                if (entry != null
                        && TEXT.matcher(head(zip.getInputStream(entry)).replaceAll("(?:<[^>]*>\\s*)++", ",")
                                .replaceFirst("^,", "")).lookingAt()) {
                    return true;
                }
            }
            return false;
        }
    }

    private static String head(InputStream content) throws IOException {
        try (content) {
            return new String(content.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        }
    }
}
