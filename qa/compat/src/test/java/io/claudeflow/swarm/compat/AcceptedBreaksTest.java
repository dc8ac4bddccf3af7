package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedBreaksTest {
    private final AcceptedBreaks accepted = AcceptedBreaks.parse("""
            # A reason.
            a: was removed
            b: now needs the rule *
            """);

    @Test
    void acceptsOnlyWhatIsListed() {
        assertTrue(accepted.accepts("a: was removed"));
        assertTrue(accepted.accepts("b: now needs the rule x > 0"));
        assertFalse(accepted.accepts("a.b: was removed"));
        assertFalse(accepted.accepts("b: was removed"));
    }

    @Test
    void namesEntriesThatAcceptNothing() {
        assertEquals(List.of("b: now needs the rule *"), accepted.unused(List.of("a: was removed")));
    }

    @Test
    void everyParagraphNeedsAReason() {
        var refusal = assertThrows(IllegalArgumentException.class,
                () -> AcceptedBreaks.parse("# A reason.\na: was removed\n\n#\nb: was removed\n"));
        assertTrue(String.valueOf(refusal.getMessage()).contains("'b: was removed' has no reason"));
    }
}
