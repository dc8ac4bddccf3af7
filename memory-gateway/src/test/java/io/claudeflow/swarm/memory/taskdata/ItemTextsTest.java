package io.claudeflow.swarm.memory.taskdata;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ItemTextsTest {
    private static final String MAIL = "Please find the receipt attached. ".repeat(10);

    private static String pages(String... texts) {
        return String.join("\n\f\n", texts);
    }

    @Test
    void recognisedPagesCompleteAPhotoAStampedScanAndAMail() {
        assertTrue(ItemTexts.completes("Total 5", ""));
        assertTrue(ItemTexts.completes(pages("Total 5", "Received"), "Received"));
        assertTrue(ItemTexts.completes(pages(MAIL, "Total 5"), pages(MAIL, "")));
    }

    @Test
    void noPageIsChangedOrRemovedAndAWholeTextGetsNoFurtherPage() {
        assertFalse(ItemTexts.completes(pages("Total 5", "Paid"), "Received"));
        assertFalse(ItemTexts.completes(pages(MAIL, ""), pages(MAIL, "Total 5", "")));
        assertFalse(ItemTexts.completes(pages(MAIL, "Total 5"), MAIL));
    }
}
