package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextDecoderTest {
    @Test
    void marksAndLineEndsOfAnEditorAreNotPartOfTheText() {
        assertEquals("a=1\necho $a\n", TextDecoder.plain("\uFEFFa=1\r\necho $a\r\n"));
        assertEquals("a=1\necho $a", TextDecoder.plain("a=1\r\necho $a"));
        assertEquals("echo", TextDecoder.plain("\uFEFFecho"));
    }

    @Test
    void unicodeIsReadAndTheFirstLineInAnotherEncodingIsNamed() {
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals("\uFEFFecho Köln", TextDecoder.read("\uFEFFecho Köln".getBytes(charset)));
        }
        assertEquals("echo Köln", TextDecoder.read("echo Köln".getBytes(StandardCharsets.UTF_8)));
        assertEquals("", TextDecoder.read(new byte[0]));
        var refused = assertThrows(SwarmException.class,
                () -> TextDecoder.read("a\necho Köln".getBytes(StandardCharsets.ISO_8859_1)));
        assertTrue(refused.getMessage().startsWith("line 2 is not UTF-8"), refused::getMessage);
    }

    @Test
    void utf16WithoutItsMarkIsRefused() {
        for (var charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            var refused = assertThrows(SwarmException.class, () -> TextDecoder.read("echo".getBytes(charset)));
            assertTrue(refused.getMessage().contains("UTF-16 without a byte-order mark"), refused::getMessage);
        }
    }

    @Test
    void aCarriageReturnThatMayBeMeantStays() {
        for (var text : List.of("GET /\r\n\r\nEND\n", "a\rb", "a\n", "", "\r")) {
            assertEquals(text, TextDecoder.plain(text));
        }
    }
}
