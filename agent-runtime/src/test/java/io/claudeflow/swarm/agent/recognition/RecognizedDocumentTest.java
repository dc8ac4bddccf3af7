package io.claudeflow.swarm.agent.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.Passage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecognizedDocumentTest {
    private static final PictureText BLANK = new PictureText.Read("");
    private static final PictureText INVOICE = new PictureText.Read("Invoice 5501\nTotal  34,73");
    private static final List<Passage> TWO_SCANS = List.of(scan(1, ""), scan(2, ""));

    private static Passage scan(int page, String stamp) {
        return new Passage("", page, stamp, true);
    }

    private static Optional<String> reason(Map<Integer, PictureText> scans, String missing) {
        return RecognizedDocument.of(TWO_SCANS, scans).reasonNotToMark(List.of(missing));
    }

    @Test
    void aStampIsLookedUpBesideItsScanAndAddsNoRows() {
        var document = RecognizedDocument.of(List.of(scan(1, "Paid")), Map.of(0, INVOICE));
        assertEquals(List.of(Passage.ofRecognized("", 1, "Invoice 5501\nTotal  34,73")), document.pages());
        assertEquals(List.of(new Passage("", 1, "Paid", false)), document.further());
    }

    @Test
    void realTextPrevailsOverARecognitionOfTheSameText() {
        assertEquals(List.of(new Passage("", 1, "Invoice 5501 Total 34,78", false)),
                RecognizedDocument.of(List.of(scan(1, "Invoice 5501 Total 34,78")), Map.of(0, INVOICE)).pages());
    }

    @Test
    void theBlankBackOfAPageHidesNoValueButABlankDocumentIsNotChecked() {
        assertEquals(Optional.empty(), reason(Map.of(0, INVOICE, 1, BLANK), "12"));
        assertEquals(Optional.of("no text was recognised in it"), reason(Map.of(0, BLANK, 1, BLANK), "12"));
    }

    @Test
    void onePageThatWasNotReadMayHaveAnyValue() {
        assertEquals(Optional.of("it is away"),
                reason(Map.of(0, INVOICE, 1, new PictureText.Unread("it is away", true)), "12"));
        assertEquals(Optional.of("it cannot be decoded"), reason(Map.of(0, INVOICE), "12"));
    }

    @Test
    void aValueInAScriptThatWasNotRecognisedGetsNoMark() {
        assertTrue(reason(Map.of(0, INVOICE, 1, BLANK), "ООО Ромашка").isPresent());
        assertEquals(Optional.empty(), reason(Map.of(0, INVOICE, 1, new PictureText.Read("北京市朝阳区")), "上海"));
        assertEquals(Optional.empty(), RecognizedDocument.of(List.of(new Passage("", 1, "Total", false)), Map.of())
                .reasonNotToMark(List.of("ООО Ромашка")));
    }
}
