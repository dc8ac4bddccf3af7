package io.claudeflow.swarm.documents.sheet;

import java.util.Optional;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.DateUtil;
import org.jspecify.annotations.Nullable;

/** Formats numbers for a reader: as {@link CellFormats} does, but with the digits of a number and the day of a date that its format hides. */
public final class ExactFormats extends DataFormatter {
    private final CellFormats formats;
    private final boolean datesFrom1904;

    public ExactFormats(boolean datesFrom1904) {
        formats = new CellFormats(datesFrom1904);
        this.datesFrom1904 = datesFrom1904;
    }

    @Override
    public String formatRawCellContents(double value, int index, @Nullable String format) {
        var shown = formats.formatRawCellContents(value, index, format);
        if (format == null) {
            return shown;
        }
        var number = new CellValue.Numeric(value, format);
        if (number.hidesPartOfDate()) {
            return (datesFrom1904 ? number.from1904() : number).date().orElse(shown);
        }
        return number.isDateOrTime() || DateUtil.isADateFormat(index, format)
                ? shown
                : ExactDigits.restore(shown, value, number.isPercentage());
    }

    /** Returns the text of a cell with a number, if that differs from what Excel shows, or is a time, which Tika would write as a day in 1900. */
    public Optional<String> restored(Cell cell) {
        var style = cell.getCellStyle();
        double value = cell.getNumericCellValue();
        boolean time = style.getDataFormatString() != null
                && new CellValue.Numeric(value, style.getDataFormatString()).isTimeWithoutDay();
        return Optional.of(formatRawCellContents(value, style.getDataFormat(), style.getDataFormatString()))
                .filter(text -> time || !text
                        .equals(formats.formatRawCellContents(value, style.getDataFormat(),
                                style.getDataFormatString())));
    }
}
