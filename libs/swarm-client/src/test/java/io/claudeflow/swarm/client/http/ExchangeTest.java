package io.claudeflow.swarm.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExchangeTest {
    private static Exchange.Answer answer(String text) throws IOException {
        return Exchange.run(new Exchange.Request("GET", "/", Map.of(), null),
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), new ByteArrayOutputStream());
    }

    private static String body(String text) throws IOException {
        return new String(answer(text).body().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"content-length: 7\r\n\r\nKöln 1and more",
        "Transfer-Encoding: chunked\r\n\r\n3\r\nKö\r\n4;x=y\r\nln 1\r\n0\r\n\r\n", "\r\nKöln 1"})
    void aBodyEndsWhereItsHeadSays(String rest) throws IOException {
        assertEquals("Köln 1", body("HTTP/1.1 200 OK\r\n" + rest));
    }

    @Test
    void whatIsCutShortIsNoAnswer() {
        assertThrows(EOFException.class, () -> body("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nshort"));
        assertThrows(EOFException.class, () -> body("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n9\r\nshort"));
        assertThrows(EOFException.class, () -> body("HTTP/1.1 200 OK\r\nContent-"));
        assertThrows(IOException.class, () -> body("SSH-2.0-OpenSSH\r\n"));
    }

    @Test
    void jsonIsWrittenAsItWasRead() throws IOException {
        var text = "{\"a\":[1,-9007199254740993,12345678901234567.89,true,null],\"ö\":{\"b\":\"\\n\"}}";
        assertEquals(text,
                new String(Json.bytes(Json.read(text.getBytes(StandardCharsets.UTF_8))), StandardCharsets.UTF_8));
    }
}
