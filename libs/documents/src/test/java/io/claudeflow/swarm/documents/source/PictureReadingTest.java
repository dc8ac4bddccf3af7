package io.claudeflow.swarm.documents.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.Passage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureReadingTest {
    private static final String RECEIPT = """
            GULLW1NG STATI0NERSLTD
            Receipt AB-O417  24 Sep 2026
            2 Notebook  5.80
            Pen  3.40
            TOTAL  13.40
            Card  13.40
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            18.4                     | 13.40
            31.4                     | 13.40
            134                      |
            "18.40"                  | 13.40
            "2026-09-29"             | 24 Sep 2026
            "2025-01-02"             | 24 Sep 2026
            "Gullwing Stationary Ltd" | '"GULLW1NG STATI0NERSLTD"'
            "AB-0417"                | '"AB-O417"'
            777.77                   |
            7                        |
            "Harbour Bakery"         |
            1e300                    |
            """)
    void aValueThatIsNotFoundIsShownWithWhatResemblesIt(String value, String reading) throws JsonProcessingException {
        var lookup = lookUp(value, Passage.ofRecognized("", 0, RECEIPT));
        assertEquals(List.of("/value"), lookup.missing());
        assertEquals(reading == null ? Map.of() : Map.of("/value", "the picture seems to say " + reading),
                lookup.doubts());
    }

    @Test
    void onlyInAPictureMayANameHaveCharactersThatLookAlike() throws JsonProcessingException {
        var name = "\"Gullwing Stationers Ltd\"";
        assertEquals(List.of("GULLW1NG STATI0NERSLTD"),
                lookUp(name, Passage.ofRecognized("", 0, RECEIPT)).found()
                        .values()
                        .stream()
                        .map(Place::match)
                        .toList());
        var inText = lookUp(name, new Passage("", 0, RECEIPT, false));
        assertEquals(List.of("/value"), inText.missing());
        assertEquals(Map.of(), inText.doubts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "2018-02-19" | Date: 19/02/201811:40 | 19/02/2018
            "2018-02-19" | Date: 19/02/1811:40   | 19/02/18
            5            | 5 Mill Lane;Total 5.00 | 5.00
            """)
    void aValueIsShownWhereItStands(String value, String text, String match) throws JsonProcessingException {
        var found = lookUp(value, Passage.ofRecognized("", 0, text.replace(';', '\n'))).found();
        assertEquals(List.of(match), found.values().stream().map(Place::match).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Lemon bleach 900 ml | LEMON BLEACH 9OOML  | true
            Lemon bleach 900 ml | LEMÓN BLEACH 900ML  | true
            Lemon bleach 900 ml | LEMON BLEACH 400ML  | false
            Lemon bleach 900 ml | MELON BLEACH 900ML  | false
            Pen                 | PIN                 | false
            AB-0417             | AB-O417             | false
            """)
    void theDescriptionOfAnElementMayDifferInOneLetter(String description, String read, boolean found)
            throws JsonProcessingException {
        var lookup = lookUp("[{\"text\": \"" + description + "\"}]", Passage.ofRecognized("", 0, read));
        assertEquals(found, lookup.missing().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Gullwing Hardware Ltd   | GULLWING HARDWÀRE LTD   | true
            Gullwing Hardware Ltd   | GULLWING HARDWARE LTO   | true
            Gullwing Hardware Ltd   | GULLWING SOFTWARE LTD   | false
            Meier GmbH              | MAIER GMBH              | false
            INV-OOI                 | INV-001                 | false
            sales@gullwing.example  | sales @gullwinq.example | false
            """)
    void aLongNameMayDifferInOneLetter(String name, String read, boolean found) throws JsonProcessingException {
        assertEquals(found, lookUp('"' + name + '"', Passage.ofRecognized("", 0, read)).missing().isEmpty());
    }

    private static Lookup lookUp(String value, Passage passage) throws JsonProcessingException {
        return Lookup.inDocument(new ObjectMapper().readTree("{\"value\": " + value + "}"), MissingNode.getInstance(),
                List.of(passage));
    }
}
