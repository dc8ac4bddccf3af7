package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttachedFilesTest {
    private static final DocumentReader.Options OPTIONS = new DocumentReader.Options(false, false, 0);
    private static final byte[] BILL = Pdfs.of(Pdfs.text(50, 700, "Total 42"));

    private final List<String> warnings = new ArrayList<>();

    @AutoClose
    private final DocumentReader reader = new DocumentReader(() -> true, warnings::add);

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        return zip(files, Charset.forName("IBM850"));
    }

    private static byte[] zip(Map<String, byte[]> files, Charset names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, names)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static String attached(String name, byte[] content) {
        return "--b\nContent-Type: application/octet-stream; name=\"" + name
                + "\"\nContent-Transfer-Encoding: base64\n\n" + Base64.getMimeEncoder().encodeToString(content) + "\n";
    }

    private static byte[] png(int side) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(side, side, BufferedImage.TYPE_BYTE_GRAY), "png", bytes);
        return bytes.toByteArray();
    }

    private String failure(byte[] zip) {
        return String.valueOf(
                assertThrows(IOException.class, () -> reader.read("a.zip", FileVersion.of(zip), OPTIONS)).getMessage());
    }

    @Test
    void eachAttachmentIsReadUnderItsNameOrMakesItsItemToCheck() throws IOException {
        var mail = FileVersion
                .of(("Subject: Bills\nContent-Type: multipart/mixed; boundary=b\n\n" + attached("a.pdf", BILL).repeat(2)
                        + attached("more.zip",
                                zip(Map.of("März.pdf", BILL, "__MACOSX/._a", new byte[3], "empty.pdf", new byte[0])))
                        + attached("logo.png", png(50)) + attached("receipt.png", png(500)) + "--b--\n")
                        .getBytes(StandardCharsets.UTF_8));

        var document = assertInstanceOf(Document.Pages.class, reader.read("a.eml", mail, OPTIONS));

        assertTrue(document.text().contains("# File: more.zip/März.pdf\n\nTotal 42"), document.text());
        assertEquals(List.of("", "a.pdf", "(2) a.pdf", "more.zip/März.pdf", "receipt.png"),
                reader.passages("a.eml", mail, OPTIONS).stream().map(Passage::file).toList());
        assertArrayEquals(png(500),
                reader.render(document, List.of(Objects.requireNonNull(document.pages().getLast().picture())))
                        .getFirst()
                        .file()
                        .bytes());
        assertEquals(List.of("to check: the model did not get 1 of the files inside it: more.zip/empty.pdf is empty",
                "the model did not get 1 picture (logo.png)"), warnings.stream().distinct().toList());
    }

    @ParameterizedTest
    @CsvSource({"Shift_JIS,請求書.txt,株式会社山田商事", "GBK,三月份发票.txt,北京科技有限公司", "windows-1251,Счет на оплату.txt,ООО Ромашка"})
    void namesAndTextsInTheEncodingOfTheirCountryAreRead(String encoding, String name, String text) throws IOException {
        var charset = Charset.forName(encoding);
        var zip = FileVersion.of(zip(Map.of(name, text.getBytes(charset)), charset));

        assertEquals(List.of(new Passage(name, 0, text, false)), reader.passages("a.zip", zip, OPTIONS));
    }

    @Test
    void noFormOfAMailHidesItsFilesOrItsText() throws IOException {
        var mail = "Subject: Bill\nContent-Type: multipart/alternative; boundary=a\n\n--a\nContent-Type: text/html\n\n%s\n--a\n%s--a--\n";
        var withFile = mail.formatted("Hello <img src=cid:b>",
                "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n" + attached("a.pdf", BILL) + "--b--\n");
        var withoutHtml = mail.formatted("<p></p>", "\nTotal 42\n");

        for (var text : List.of(withFile, withoutHtml)) {
            var read = reader.read("a.eml", FileVersion.of(text.getBytes(StandardCharsets.UTF_8)), OPTIONS).text();
            assertTrue(read.contains("Total 42"), read);
        }
        assertEquals(List.of(), warnings);
    }

    @Test
    void anEarlierAnswerHoldsOnlyIfTheModelWouldGetTheSame() {
        var mail = "Subject: Bills\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n%s--b--\n";
        BiPredicate<String, String> holds = (name, content) -> EarlierReading
                .warningsIfUnchanged(name, FileVersion.of(content.getBytes(StandardCharsets.UTF_8)), () -> true)
                .isPresent();
        assertTrue(holds.test("a.eml", mail.formatted("")));
        assertFalse(holds.test("a.eml", mail.formatted(attached("a.pdf", BILL))));
        assertTrue(holds.test("a.rtf", "{\\rtf1 Terms}"));
        assertFalse(holds.test("a.rtf", "{\\rtf1 {\\listtext 2.1}Terms}"));
        assertTrue(EarlierReading.mayDiffer("a.pdf", FileVersion.of(BILL), false, false));
        assertFalse(EarlierReading.mayDiffer("a.pdf", FileVersion.of(BILL), true, false));
    }

    @Test
    void aZipThatIsNestedTooDeeplyFails() throws IOException {
        var nested = BILL;
        for (int depth = 0; depth < 5; depth++) {
            nested = zip(Map.of("inner", nested));
        }
        assertTrue(reader.read("a.zip", FileVersion.of(nested), OPTIONS).text().endsWith("Total 42"));
        assertTrue(failure(zip(Map.of("inner", nested))).contains("more than 5 levels deep"));
    }

    /** The size is 24 bytes into the entry of the central directory. */
    private static byte[] zipThatStates(int size) throws IOException {
        var zip = zip(Map.of("a.pdf", BILL));
        ByteBuffer.wrap(zip)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(new String(zip, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2") + 24, size);
        return zip;
    }

    @Test
    void theLimitAppliesToTheSumAndAWrongSizeIsNoticed() throws IOException {
        assertTrue(failure(zip(Map.of("1.zip", zipThatStates(600 << 20), "2.zip", zipThatStates(600 << 20))))
                .contains("more than 1 GiB"));
        assertTrue(failure(zipThatStates(10)).contains("a.pdf is damaged"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEarlierAnswerDoesNotHoldIfFormulasAreShownInPlaceOfResults(boolean uncalculated) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new XSSFWorkbook()) {
            workbook.getCTWorkbook().addNewCalcPr().setFullCalcOnLoad(uncalculated);
            var cell = workbook.createSheet().createRow(0).createCell(0);
            cell.setCellFormula("7*1");
            cell.setCellValue(0);
            workbook.write(bytes);
        }

        assertEquals(uncalculated,
                EarlierReading.warningsIfUnchanged("a.xlsx", FileVersion.of(bytes.toByteArray()), () -> true)
                        .isEmpty());
    }
}
