package io.claudeflow.swarm.documents.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckWarningTest {
    @ParameterizedTest
    @CsvSource({"'', the answer", "/lines/0/price, lines[0].price", "/km~1h/~01, km/h.~1", "/a~, a~", "/, ''"})
    void aPointerIsNamedWithDotsAndWithoutEscapes(String pointer, String name) {
        assertEquals(name, CheckWarning.name(pointer));
    }
}
