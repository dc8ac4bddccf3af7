package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Releases have stored these texts, so they never change. */
class KeptWarningsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the model got 40 % of its prompt, because                | true  | true
            the parameters and earlier results in the prompt are cut | true  | false
            the model got only text, because                         | false | true
            the server has counted far fewer                         | false | true
            a.txt: the model got 40 % of its prompt                  | false | false
            """)
    void aKeptWarningIsRecognised(String warning, boolean cut, boolean unread) {
        assertEquals(cut, KeptWarnings.saysPromptWasCut(warning));
        assertEquals(unread, KeptWarnings.saysItemWasNotRead(warning));
    }
}
