package io.claudeflow.swarm.documents.sheet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CellFormatsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            5                | 0"%"                   | 5%
            0.05             | 0%                     | 5%
            1234567890123456 | General                | 1234567890123456
            0.30000000000000004 | General             | 0.3
            5                | General" kg"           | 5 kg
            -1               | yyyy-mm-dd             | -1
            45000            | yyyy"年"m"月"d"日"      | 2023年3月15日
            45000            | [$-411]ge.m.d          | 2023-03-15
            45000.5          | dd"."mm"."yyyy hh:mm   | 15.03.2023 12:00
            1.5              | [h]"h"mm               | 36h00
            1234.5           | "$"#,##0.00            | $1,234.50
            -1234.5          | #,##0.00" €"           | -1,234.50 €
            -1234.5          | "$"#,##0_);("$"#,##0)  | ($1,235)
            """)
    void numbersLookAsInExcel(double value, String format, String shown) {
        assertEquals(shown, new CellFormats(false).formatRawCellContents(value, 164, format));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1234.56    | #,##0                  | 1234.56
            1234.5     | "$"#,##0.00            | $1,234.50
            1235       | #,##0                  | 1,235
            -1234.5    | "$"#,##0_);("$"#,##0)  | ($1234.5)
            -5         | 0;[Red]0               | -5
            1234.56    | #,##0".-"              | 1234.56
            0.1234     | 0%                     | 12.34%
            0.07       | 0.0%                   | 7.0%
            1234567    | #,##0,"K"              | 1234567
            1234567    | 0.00E+00               | 1234567
            0.30000000000000004 | 0.00          | 0.30
            12.25      | 0" m2"                 | 12.25 m2
            17         | "INV-2024-"000         | INV-2024-017
            1067       | 00000                  | 01067
            45274      | d-mmm                  | 2023-12-14
            45274      | mmm-yy                 | 2023-12-14
            45261      | mmm-yy                 | Dec-23
            0.5        | h:mm                   | 12:00
            1234.56    | #,##0 USD              | 1234.56 USD
            1234.56    | #,##0 CHF              | 1234.56 CHF
            1234.56    | DKK #,##0.00           | DKK 1,234.56
            45274      | General USD            | 45274 USD
            0.00001    | mm:ss.0                | 00:00.9
            """)
    void aReaderGetsWhatAFormatHides(double value, String format, String read) {
        assertEquals(read, new ExactFormats(false).formatRawCellContents(value, 164, format));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#,##0 USD", "#,##0.00 SEK", "0 days", "Rs.0.00"})
    void aUnitWithoutQuotationMarksLeavesAnAmountANumber(String format) {
        var amount = new CellValue.Numeric(1234.56, format);

        assertEquals(Optional.empty(), amount.date());
        assertEquals(Optional.of("1234.56"), amount.digits());
    }
}
