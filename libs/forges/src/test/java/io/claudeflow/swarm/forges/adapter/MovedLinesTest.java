package io.claudeflow.swarm.forges.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.forges.Reviews.Excerpt;
import io.claudeflow.swarm.forges.Reviews.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedLinesTest {
    private static final String REVIEWED = "a".repeat(40);
    private static final String TIP = "b".repeat(40);

    /** Each character of a file is a line. */
    @ParameterizedTest
    @CsvSource(nullValues = "lost", textBlock = """
            # reviewed, now, first, last, the hunk's text, fate, line
            abcde, abcde,   2, 3, '', UNCHANGED, 2
            abcde, axybcde, 2, 3, '', UNCHANGED, 4
            abcde, abcxde,  2, 3, '', UNCHANGED, 2
            abcde, bcde,    2, 3, '', UNCHANGED, 1
            abcde, abxcde,  2, 3, '', CHANGED,   2
            abcde, yyabXde, 2, 3, '', CHANGED,   4
            abcde, a,       4, 5, '', CHANGED,   1
            a}b}c, xa}b}c,  4, 4, '', UNCHANGED, 5
            a}b}c, a}bXc,   4, 4, '', CHANGED,   4
            abcde, bcdea,   1, 1, '', UNCHANGED, 5
            lost,  xabc,    2, 3, bc, UNCHANGED, 3
            lost,  bcbc,    2, 3, bc, UNKNOWN,   0
            lost,  abc,     2, 3, '', UNKNOWN,   0
            xabc,  xxabc,   2, 2, b,  UNCHANGED, 4
            abc,   abc,     7, 9, '', UNKNOWN,   0
            abc,   lost,    1, 1, '', FILE_GONE, 0
            """)
    void linesAreFoundOnlyWhereTheyAreSureToBe(@Nullable String reviewed, @Nullable String now, int first, int last,
            String text, Excerpt.Fate fate, int line) {
        var lines = new MovedLines((commit, _) -> file(commit.equals(TIP) ? now : reviewed), TIP);

        var found = lines.find(new Span("file", REVIEWED, false, first, last, text.replaceAll(".", "$0\n")));

        assertEquals(List.of(fate, line), List.of(found.fate(), found.line()));
    }

    private static MovedLines.Content file(@Nullable String lines) {
        return lines == null
                ? MovedLines.Content.MISSING
                : new MovedLines.Content(lines.replaceAll(".", "$0\r\n"), false);
    }

    @Test
    void onlyPathsInsideTheRepositoryAreReadAndOnlySoMany() {
        var read = new ArrayList<String>();
        var lines = new MovedLines((_, path) -> {
            read.add(path);
            return file("a");
        }, TIP);

        var fates = Stream.concat(Stream.of("../other/file", "/file"), IntStream.range(0, 101).mapToObj(at -> "f" + at))
                .map(path -> lines.find(new Span(path, REVIEWED, false, 1, 1, "a\n")).fate())
                .toList();

        assertEquals(List.of(200, "f0"), List.of(read.size(), read.getFirst()));
        assertEquals(List.of(Excerpt.Fate.UNCHANGED, Excerpt.Fate.UNKNOWN), fates.subList(101, 103));
    }
}
