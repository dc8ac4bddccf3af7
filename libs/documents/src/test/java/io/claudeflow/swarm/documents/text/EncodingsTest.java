package io.claudeflow.swarm.documents.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncodingsTest {
    @ParameterizedTest
    @CsvSource({"ISO-8859-1,Tromsø", "ISO-8859-2,Němec"})
    void aMailIsReadInTheEncodingThatItNames(String encoding, String text) {
        assertEquals(text, Encodings.decode(text.getBytes(Charset.forName(encoding)), encoding));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Tromsø", "windows-1252,¥1200", "windows-1252,Ávila", "windows-1252,Acme®",
        "windows-1252,Ærø", "windows-1252,12 €", "windows-1250,Dvořák", "IBM850,Müller", "Shift_JIS,238円",
        "UTF-8,Tromsø", "UTF-16LE,Tromsø", "windows-1250,238 zł", "windows-1254,Yılmaz",
        "windows-1250,<meta charset=windows-1250>Němec"})
    void aTextWithFewSpecialCharactersIsRead(String encoding, String value, @TempDir Path folder) throws IOException {
        var text = "name;amount\n" + value + ";12,50\nSmith;13,00\nJones;7,00\n";
        var saved = text.getBytes(Charset.forName(encoding));

        assertEquals(text, Encodings.decode(saved));
        assertEquals(text, new String(saved, Encodings.of(Files.write(folder.resolve("a.csv"), saved))));
    }
}
