package io.claudeflow.swarm.documents.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.text.Encodings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfficeTextTest {
    private final OfficeFiles files;

    OfficeTextTest(@TempDir Path folder) {
        files = new OfficeFiles(folder);
    }

    private String readWord(String body) throws IOException {
        return files.readWord(body, "", "", "");
    }

    @Test
    void aPageKeepsItsHeadingsListsLinksAndTables() throws IOException {
        assertEquals("""
                Title: Prices

                ## In 2030

                a_b@example.com
                10^6 list </list>

                1. one
                2. two

                | item | net | gross |
                | --- | --- | --- |
                | tea\\|mate |  | 5 |
                | jam | 1 | 2 |
                | jam | 3 | 4 |""", files.read("a.html",
                """
                        <title>Prices</title><style>p {}</style><script>hidden()</script><h2>In
                        2030</h2><div>a_b@example.com</div><div>10<sup>6</sup> <a href="/list">list</a><img src="x/logo.png?v=1"></div><ol><li>one<li>two</ol>
                        <table><tr><th>item<th>net<th>gross<tr><td colspan=2>tea|mate<td>5<tr><td rowspan=2>jam<td>1<td>2<tr><td>3<td>4</table>"""));
        assertEquals(List.of("the model did not get 1 picture (logo.png)"), files.warnings);
    }

    @Test
    void aPlainFootnoteIsMarkedAsOne() throws IOException {
        try (var document = new XWPFDocument(); var out = Files.newOutputStream(files.file)) {
            var footnote = document.createFootnote();
            footnote.createParagraph().createRun().setText("Without tax.");
            var paragraph = document.createParagraph();
            paragraph.createRun().setText("It costs 5.");
            paragraph.addFootnoteReference(footnote);
            document.write(out);
        }
        var text = files.read("a.docx");
        assertTrue(text.matches("(?s).*\\[footnote \\d+:.{0,9}Without tax\\.].*"), text);
    }

    @Test
    void aMailIsDecodedAndADamagedAttachmentIsNamed() throws IOException {
        assertEquals("From: a@example.com\nSubject: Grüße\n\nZoë owes 5 €.\n[Attached file: bill.pdf]",
                files.read("a.eml", """
                        From: a@example.com
                        Subject: =?utf-8?q?Gr=C3=BC=C3=9Fe?=
                        Content-Type: multipart/mixed; boundary=b

                        --b
                        Content-Type: text/plain; charset=utf-8
                        Content-Transfer-Encoding: base64

                        Wm/DqyBvd2VzIDUg4oKsLg==
                        --b
                        Content-Type: application/pdf
                        Content-Disposition: attachment; filename=bill.pdf

                        %PDF-
                        --b--
                        """));
        assertEquals(List.of(
                "to check: the model did not get 1 of the files inside it: bill.pdf is damaged: its end is missing"),
                files.warnings);
    }

    @Test
    void aMailboxGivesEachOfItsMails() throws IOException {
        assertEquals("# Mail 1\n\nSubject: Größe\n\nFrom here on\nFrom now on\n\n# Mail 2\n\nSubject: Two\n\nHello",
                files.read("a.mbox", """
                        From a@example.com Sat Jan  3 01:05:34 1996
                        Subject: =?UTF-8?Q?Gr=C3=B6=C3=9Fe?=

                        >From here on
                        From now on

                        From - Sat Jan  3 01:06:00 1996
                        Subject: Two
                        Content-Transfer-Encoding: base64

                        SGVsbG8=
                        """));
    }

    @Test
    void richTextLosesItsCommands() throws IOException {
        assertEquals("Grüße", files.read("a.rtf", "{\\rtf1\\ansi{\\fonttbl{\\f0 Arial;}}\\pard Gr\\'fc\\'dfe}"));
    }

    @Test
    void wordKeepsValuesInTheirColumnsAndExponentsApart() throws IOException {
        assertEquals("| a | b | c |\n| --- | --- | --- |\n| wide |  | 3 |\n\n10^(-6)",
                readWord("<w:tbl><w:tr><w:tc>[a]</w:tc><w:tc>[b]</w:tc><w:tc>[c]</w:tc></w:tr>"
                        + "<w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/></w:tcPr>[wide]</w:tc><w:tc>[3]</w:tc></w:tr></w:tbl>"
                        + "<w:p><m:oMath><m:sSup><m:e><m:r><m:t>10</m:t></m:r></m:e><m:sup><m:r><m:t>-6</m:t></m:r></m:sup></m:sSup></m:oMath></w:p>"));
    }

    @Test
    void whatWordSaysThroughItsFormattingIsWrittenOut() throws IOException {
        assertEquals("10^6 5μg ☑[hidden: x]", readWord(
                "<w:p><w:r><w:t>10</w:t></w:r><w:r><w:rPr><w:vertAlign w:val='superscript'/></w:rPr><w:t xml:space='preserve'>6 </w:t></w:r>"
                        + "<w:r><w:t>5</w:t><w:sym w:font='Symbol' w:char='F06D'/><w:t xml:space='preserve'>g </w:t><w:sym w:font='Wingdings' w:char='F0FE'/></w:r>"
                        + "<w:r><w:rPr><w:vanish/></w:rPr><w:t>x</w:t></w:r></w:p>"));
    }

    @Test
    void richTextKeepsItsCellsAndLosesWhatWasDeleted() throws IOException {
        assertEquals("Pay 200 or 10^6.\n\n1 | | 3 |", files.read("a.rtf",
                "{\\rtf1\\ansi Pay {\\b\\deleted 100}{\\revised 200} or 10{\\super 6}.\\par\\trowd\\cellx9 1\\cell\\cell 3\\cell\\row}")
                .replaceAll(" +", " "));
    }

    @Test
    void aDeclaredEncodingAppliesAndUnicodeIsTriedBeforeAGuess() throws IOException {
        assertEquals("Date: Thu, 31 Jan 2030 23:30:00 -0800\n\n500 zł", files.read("a.eml", """
                Date: Thu, 31 Jan 2030 23:30:00 -0800
                Content-Type: multipart/alternative; boundary=b

                --b
                Content-Type: text/plain; charset=iso-8859-2
                Content-Transfer-Encoding: quoted-printable

                500 z=B3
                --b
                Content-Type: text/calendar

                BEGIN:VCALENDAR
                --b--
                """));
        assertEquals("Müller 5[hidden: 0]",
                files.read("a.html", "<style>" + "p {}".repeat(10_000) + "</style>Müller 5<span hidden>0</span>"));
        assertEquals("5 €", Encodings.decode(new byte[]{'5', ' ', (byte) 0x80}, "iso-8859-1", _ -> {}));
        assertEquals("Müller", files.read("a.html", "<meta charset=iso-8859-1>Müller"));
    }

    @Test
    void aSheetOfOpenDocumentKeepsItsNameAndItsRepeatedCells() throws IOException {
        assertEquals("## March\n\n| 5 | 5 |\n| --- | --- |\n| 5 | 5 |", files.readZip("mimetype",
                "application/vnd.oasis.opendocument.spreadsheet", "content.xml",
                """
                        <office:document-content xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0" xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0"
                         xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0"><office:body><office:spreadsheet><table:table table:name="March"
                        ><table:table-row table:number-rows-repeated="2"><table:table-cell table:number-columns-repeated="2"><text:p>5</text:p></table:table-cell
                        ><table:table-cell table:number-columns-repeated="16000"/></table:table-row></table:table></office:spreadsheet></office:body></office:document-content>"""));
    }

    @Test
    void emptyMergedCellsOfOpenDocumentKeepValuesInTheirColumns() throws IOException {
        // ^ begins a cell of two rows, - is its second half, and . is an empty cell.
        var rows = Stream.of("^a b ^", "- . -", "c d ^", "e f - g", "h . ^i", "j . -")
                .map(row -> Stream.of(row.split(" "))
                        .map(cell -> cell.equals("-")
                                ? "<table:covered-table-cell/>"
                                : "<table:table-cell table:number-rows-spanned='%d'><text:p>%s</text:p></table:table-cell>"
                                        .formatted(cell.startsWith("^") ? 2 : 1, cell.replaceAll("\\W", "")))
                        .collect(Collectors.joining("", "<table:table-row>", "</table:table-row>")))
                .collect(Collectors.joining());
        assertEquals("""
                | a | b | | |
                | --- | --- | --- | --- |
                | a |
                | c | d |
                | e | f |  | g |
                | h |  | i |
                | j |  | i |""", files.readFlatOpenDocument("", "<table:table>" + rows + "</table:table>"));
    }

    @Test
    void anEquationKeepsItsFractionsBracketsAndExponents() throws IOException {
        var math = "<m:f><m:num>@1</m:num><m:den>@2</m:den></m:f><m:d><m:e><m:sSup><m:e>@e</m:e><m:sup>"
                + "<m:sSup><m:e>@x</m:e><m:sup>@2</m:sup></m:sSup></m:sup></m:sSup></m:e></m:d>";
        assertEquals("(1)/(2)(e^(x^(2)))",
                readWord("<w:p><m:oMath>" + math.replaceAll("@(.)", "<m:r><m:t>$1</m:t></m:r>") + "</m:oMath></w:p>"));
    }

    @Test
    void aPageKeepsTheCharactersOfAnExtendedEncoding() throws IOException {
        for (var page : List.of("windows-31j ①髙", "big5-hkscs 嘅", "gb18030 𠀀")) {
            var encoding = page.split(" ")[0];
            var html = "<meta charset=" + encoding.replace("gb18030", "gb2312") + ">" + page;
            assertEquals(html, Encodings.decode(html.getBytes(encoding)));
        }
    }

    @Test
    void anUnnamedPictureInRichTextIsReportedAsAPicture() throws IOException {
        assertEquals("Logo", files.read("a.rtf",
                "{\\rtf1\\ansi{\\fonttbl{\\f0 Arial;}}\\pard Logo{\\pict\\wmetafile8 010009000003000000000000}}"));
        assertEquals(List.of("the model did not get 1 picture (embedded-0.wmf)"), files.warnings);
    }

    @Test
    void aWorkbookAndASlideShowKeepTheirParts() throws IOException {
        try (var workbook = new XSSFWorkbook(); var out = Files.newOutputStream(files.file)) {
            workbook.createSheet("Ids").createRow(0).createCell(1).setCellValue(123_456_789_012_345.0);
            workbook.write(out);
        }
        assertEquals("## Ids\n\n|  | 123456789012345 |\n| --- | --- |",
                files.read("a.xlsx"));
        try (var show = new XMLSlideShow(); var out = Files.newOutputStream(files.file)) {
            show.createSlide().createTextBox().setText("Welcome");
            show.write(out);
        }
        assertEquals("## Slide 1\n\nWelcome", files.read("a.pptx"));
    }

    @Test
    void aFileWithoutTextIsRefused() {
        assertTrue(String.valueOf(
                assertThrows(UnreadableException.class, () -> files.read("a.html", "<img src=scan.png>")).getMessage())
                .contains("only 1 picture"));
        assertTrue(
                String.valueOf(assertThrows(UnreadableException.class, () -> files.readZip("a.bin", "\0")).getMessage())
                        .contains("a.bin is neither text"));
    }
}
