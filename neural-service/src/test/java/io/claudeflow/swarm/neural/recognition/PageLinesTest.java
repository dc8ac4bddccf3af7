package io.claudeflow.swarm.neural.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PageLinesTest {
    @Test
    void anAmountJoinsItsLabelWhereTheSlopeChangesOverThePage() {
        var readings = new ArrayList<Reading>();
        var expected = new ArrayList<String>();
        for (int row = 0; row < 30; row++) {
            // At the top and at the bottom, an amount is a whole line above or below its label.
            double angle = (row - 15) * 0.003;
            readings.add(new Reading(new Box(800, 30 * row + 700 * Math.tan(angle), 50, 24, 0), "amount" + row, 1));
            readings.add(new Reading(new Box(100, 30 * row, 200, 24, angle), "label" + row, 1));
            expected.add("label" + row + " amount" + row);
        }

        assertEquals(expected, lines(readings));
    }

    @Test
    void aTallPieceDoesNotJoinTwoLinesAndANoteInTheMarginComesLast() {
        var readings = List.of(new Reading(new Box(10, 50, 200, 20, Math.PI / 2), "note", 1),
                new Reading(new Box(100, 40, 100, 20, 0), "first", 1),
                new Reading(new Box(100, 62, 100, 20, 0), "second", 1),
                new Reading(new Box(400, 48, 150, 60, 0), "LOGO", 1));

        assertEquals(List.of("first LOGO", "second", "note"), lines(readings));
    }

    private static List<String> lines(List<Reading> readings) {
        return PageLines.of(readings, 0)
                .stream()
                .map(line -> line.stream().map(Reading::text).collect(Collectors.joining(" ")))
                .toList();
    }
}
