package io.claudeflow.swarm.documents.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncodingsTest {
    private final List<String> warnings = new ArrayList<>();

    private static String table(String value) {
        return "name;amount\n" + value + ";12,50\nSmith;13,00\nJones;7,00\n";
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1,Ávila", "ISO-8859-2,Němec", "ISO-8859-2,Gdańsk"})
    void aMailIsReadInTheEncodingThatItNames(String encoding, String text) {
        assertEquals(text, Encodings.decode(text.getBytes(Charset.forName(encoding)), encoding, warnings::add));
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Tromsø", "windows-1252,Ávila", "windows-1252,Acme®", "windows-1252,Ærø",
        "windows-1252,¥1200", "windows-1252,½kg", "windows-1250,Dvořák", "Shift_JIS,238円", "UTF-16LE,Tromsø",
        "windows-1250,<meta charset=windows-1250>Němec"})
    void aTextWithFewSpecialCharactersIsRead(String encoding, String value, @TempDir Path folder) throws IOException {
        var saved = table(value).getBytes(Charset.forName(encoding));

        assertEquals(table(value), Encodings.decode(saved));
        assertEquals(table(value),
                new String(saved, Encodings.of(Files.write(folder.resolve("a.csv"), saved), warnings::add)));
    }

    @ParameterizedTest
    @CsvSource({"é", "ø", "东", "<b>Ñ</b>", "<?xml encoding=\"utf-8\"?>ü", "😀"})
    void validUtf8IsReadHoweverShortItIs(String text) {
        assertEquals(text, Encodings.decode(text.getBytes(StandardCharsets.UTF_8), null, warnings::add));
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource({"¥1200", "Tromsø", "Greetings from Tromsø", "Greetings from ¥1200", "£5"})
    void aVeryShortTextIsReadAsWindows1252(String text) {
        assertEquals(text, Encodings.decode(text.getBytes(Charset.forName("windows-1252"))));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Müller", "UTF-8,Müller", "windows-1251,Иванов Сергей Петрович"})
    void aFileMayBeginWithAnyAmountOfAscii(String encoding, String value, @TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("a.csv"), "Smith;13,00\n".repeat(1_500_000) + table(value),
                Charset.forName(encoding));

        assertTrue(Files.readString(file, Encodings.of(file, warnings::add)).endsWith(table(value)));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Müller", "windows-1252,12 €", "windows-1252,José", "UTF-8,Tromsø", "UTF-8,\uFEFFa",
        "US-ASCII,Miller",
        "windows-1250,<?xml encoding=\"windows-1250\"?>Plzeň"})
    void anOrdinaryTextHasNoWarning(String encoding, String value) {
        assertEquals(table(value),
                Encodings.decode(table(value).getBytes(Charset.forName(encoding)), null, warnings::add));
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource({"windows-1250,Plzeň", "windows-1250,Gdańsk", "windows-1254,Doğan", "windows-1252,¥1200",
        "IBM850,Müller", "windows-1250,238 zł", "windows-1254,Yılmaz", "windows-1250,Němec", "windows-1250,Győr"})
    void anAnswerWithACharacterOfAnUncertainEncodingIsToCheck(String encoding, String value) throws IOException {
        var file = FileVersion.of(table(value).getBytes(Charset.forName(encoding)));
        try (var reader = new DocumentReader(() -> true, warnings::add)) {
            var text = reader.passages("a.txt", file, new DocumentReader.Options(false, false, 0)).getFirst().text();

            assertTrue(Gaps.castsDoubt(warnings.getFirst(), TextNode.valueOf(text)));
            assertFalse(Gaps.castsDoubt(warnings.getFirst(), TextNode.valueOf("Smith")));
        }
    }
}
