package io.claudeflow.swarm.neural.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.neural.Recognition.Legibility;
import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PageReaderTest {
    @Test
    void anUprightPictureRunsTheModelOnceForEachArea() {
        var runs = new AtomicInteger();
        var model = new PictureModel("x", input -> {
            runs.incrementAndGet();
            int steps = (int) input.shape()[3] / 8;
            var output = new float[3 * steps];
            IntStream.range(0, steps).forEach(step -> output[3 * step + step % 2] = 1);
            return Tensor.of("y", output, 1, steps, 3);
        });
        var page = new PageReader("model", new LineReader(model, List.of("", "a", " ")),
                new PictureDecoder.Decoded(new GreyImage(new byte[100 * 100], 100, 100), 100, 100, 1));

        var read = page.read(
                new TextAreas(0, IntStream.range(1, 4).mapToObj(row -> new Box(50, 25 * row, 20, 20, 0)).toList()));

        assertEquals("aaa\naaa\naaa", read.text());
        assertEquals(3, runs.get());
    }

    @Test
    void wordsWithSkippedLettersMakeAPageIllegibleHoweverManyNumbersItHas() {
        var numbers = reading(40, "1234567890".repeat(8), 1);

        assertEquals(Legibility.ILLEGIBLE, PageReader.legibility(List.of(numbers, reading(12, ", . 12", 1))));
        assertEquals(Legibility.LEGIBLE, PageReader.legibility(List.of(numbers, reading(6, "合计金额人民", 1))));
    }

    @Test
    void aStainLeavesAPageBlank() {
        assertEquals(Legibility.BLANK, PageReader.legibility(List.of(reading(2, "m", 0.3f))));
    }

    private static Reading reading(int length, String text, float confidence) {
        return new Reading(new Box(0, 0, length, 1, 0), text, confidence);
    }
}
