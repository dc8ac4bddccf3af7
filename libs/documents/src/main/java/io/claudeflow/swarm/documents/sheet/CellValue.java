package io.claudeflow.swarm.documents.sheet;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.DateUtil;

/** The value of a cell that is no text. */
public sealed interface CellValue {
    String GENERAL = "General";

    record Truth(boolean value) implements CellValue {}

    /**
     * @param value a date is a number of days in Excel's date system of 1900
     * @param format Excel's code, such as {@code #,##0}
     */
    record Numeric(double value, String format) implements CellValue {
        private static final int DAYS_FROM_1900_TO_1904 = 1_462;
        /** Excel takes 1900 for a leap year, so programs disagree about earlier days. */
        private static final LocalDate FIRST_DAY = LocalDate.of(1900, 3, 1);
        private static final int LAST_YEAR = 9_999;
        /** Quoted and escaped text, colours, conditions and currencies. */
        private static final Pattern LITERALS = Pattern
                .compile("(?i)\"[^\"]*\"|[\\\\_*].|\\[(?![hms]+])[^]]*]");
        /** A format of an amount. Its letters are a unit without quotation marks, as in {@code #,##0 USD}, and no parts of a date. */
        private static final Pattern AMOUNT = Pattern.compile("(?i)(?!.*(?:yy|dd|mmm|h:m|\\bs+]?[.,]0))[^;]*[#0?]");
        private static final Pattern DAY = Pattern.compile("(?i)[dy]|mmm");
        private static final Pattern DATE_OR_TIME = Pattern.compile("(?i)[dyhms]");
        private static final Pattern DAY_OF_MONTH = Pattern.compile("(?i)d");
        /** Japanese formats write the year of an era as e. */
        private static final Pattern YEAR = Pattern.compile("(?i)y|ge");
        private static final Pattern PERCENT = Pattern.compile("%");
        private static final Pattern TIME_OR_CODE = Pattern.compile("(?i)[hms]|^[^#0.]*00|[#0]-[#0]");

        /** Reads a day in ISO 8601, which may have a time. The result is empty for other texts, and for days that Excel does not have. */
        public static Optional<Numeric> ofDate(String text, String format) {
            try {
                var time = LocalDateTime.parse(text.contains("T") ? text.replace("Z", "") : text + "T00:00");
                return time.toLocalDate().isBefore(FIRST_DAY) || time.getYear() > LAST_YEAR
                        ? Optional.empty()
                        : Optional.of(new Numeric(DateUtil.getExcelDate(time), format));
            } catch (DateTimeParseException notADate) {
                return Optional.empty();
            }
        }

        /** Returns the number as Excel shows it. */
        public String shown() {
            return new CellFormats(false).formatRawCellContents(value, -1, format);
        }

        Numeric from1904() {
            return formatHas(DAY) ? new Numeric(value + DAYS_FROM_1900_TO_1904, format) : this;
        }

        /** Returns the day in ISO 8601, with its time unless that is midnight. The result is empty if the format shows no day. */
        public Optional<String> date() {
            if (!formatHas(DAY) || value < 1 || value > DateUtil.getExcelDate(LocalDate.of(LAST_YEAR, 12, 31))) {
                return Optional.empty();
            }
            var time = DateUtil.getLocalDateTime(value, false, true);
            return Optional
                    .of(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace("T00:00:00", "").replace('T', ' '));
        }

        /** Returns all digits. The result is empty if they mean little without the format, as for a time or the postal code 01067. */
        public Optional<String> digits() {
            return formatHas(DAY) || formatHas(TIME_OR_CODE) ? Optional.empty() : Optional.of(CellFormats.plain(value));
        }

        boolean isDateOrTime() {
            return formatHas(DATE_OR_TIME);
        }

        boolean isTimeWithoutDay() {
            return isDateOrTime() && !formatHas(DAY);
        }

        boolean isPercentage() {
            return formatHas(PERCENT);
        }

        /** Whether the format shows 14-Dec or Dec-23. The first of a month may stand for the whole month. */
        boolean hidesPartOfDate() {
            return formatHas(DAY_OF_MONTH)
                    ? !formatHas(YEAR)
                    : formatHas(YEAR) && date().filter(day -> !day.endsWith("-01")).isPresent();
        }

        private boolean formatHas(Pattern symbols) {
            var code = LITERALS.matcher(format)
                    .replaceAll(found -> found.group().equals("\\-") ? "-" : "")
                    .replaceAll("(?i)" + GENERAL, "#");
            return symbols.matcher(AMOUNT.matcher(code).lookingAt() ? code.replaceAll("\\p{Alpha}", "") : code).find();
        }
    }
}
