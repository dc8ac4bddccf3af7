package io.claudeflow.swarm.kit.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^[1;31mred^[0m^(B                        | red
            ^]8;;http://a^\\link^]8;;^\\             | link
            <R>10%<R>55%<R>100%<N>done               | 100%<N>done
            a long line^[2K^[1Gshort<N>.             | short<N>.
            dos<R><N>file                            | dos<N>file
            10%<R>55%<R>100%<R>                      | 100%
            got 1<R>got 2<R>got 3                    | got 3
            a,1%<R>a,2%<R>a,3%                       | a,1%<N>a,2%<N>a,3%
            1<R>2<R>3                                | 1<N>2<N>3
            old<R>mac                                | old<N>mac
            top<N>a 1<N>b 1<N>^[2Aa 2<N>b 2          | top<N>a 2<N>b 2
            b<B>bold                                 | bold
            """)
    void onlyWhatATerminalShowsRemains(String raw, String shown) {
        assertEquals(shown.replace("<N>", "\n"), TerminalText
                .of(raw.replace("^", "\u001b").replace("<R>", "\r").replace("<N>", "\n").replace("<B>", "\b")));
    }

    @Test
    void aCutNamesExactlyTheLinesThatAreMissing() {
        var text = IntStream.rangeClosed(1, 999).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
        var cut = TerminalText.cut(text, 20).orElseThrow();
        assertEquals("1\n2\n3\n4\n5\n[... 6-997/999 ...]\n998\n999",
                cut.with(cut.firstLine() + "-" + cut.lastLine() + "/" + cut.lines()));
        assertEquals(Optional.empty(), TerminalText.cut(text, text.length()));
    }

    @Test
    void oneLongLineIsCutBetweenCharacters() {
        assertEquals("😀😀\n[... x ...]\n😀😀", TerminalText.cut("😀".repeat(99), 10).orElseThrow().with("x"));
    }
}
