package io.claudeflow.swarm.neural.recognition;

import io.claudeflow.swarm.neural.model.ModelType;
import java.util.ArrayList;
import java.util.List;

/** Reads the text in a box. Each box runs alone at its own width: on a processor a batch saves no time, and its padding costs time. */
final class LineReader {
    /** The model has one step of output for this many columns of pixels. */
    private static final int STEP = 8;
    private static final int MIN_STEPS = 4;
    /** A longer line is read in overlapping windows, because each step has 75 kB of output. */
    private static final int WINDOW = 160;
    /** The steps at the inner end of a window, where characters may be cut, which are taken from the neighbouring window. */
    private static final int OVERLAP = 8;
    private static final int MAX_STEPS = 2_000;
    private static final float MIN_CONTRAST = 0.1f;
    private static final float[] HALF = {0.5f, 0.5f, 0.5f};

    private final PictureModel model;
    private final List<String> characters;

    LineReader(PictureModel model, List<String> characters) {
        this.model = model;
        this.characters = characters;
    }

    Reading read(GreyImage picture, Box box) {
        int length = Math.clamp(Math.round(ModelType.LINE_HEIGHT * box.width() / box.height() / STEP),
                MIN_STEPS, MAX_STEPS);
        var steps = new ArrayList<LineSteps.Step>();
        while (steps.size() < length) {
            int from = Math.max(0, steps.size() - OVERLAP);
            int count = Math.min(WINDOW, length - from);
            var window = window(picture, box, length, from, count);
            int end = from + count == length ? count : LineSteps.quietest(window, count - 3 * OVERLAP, count - OVERLAP);
            steps.addAll(window.subList(steps.size() - from, end));
        }
        return LineSteps.decode(box, steps, characters);
    }

    /** Runs the model on {@code count} of the box's {@code length} steps. */
    private List<LineSteps.Step> window(GreyImage picture, Box box, int length, int from, int count) {
        double middle = box.width() * ((from + count / 2.0) / length - 0.5);
        var part = new Box(box.xAt(middle, 0), box.yAt(middle, 0), box.width() * count / length, box.height(),
                box.angle());
        var grey = picture.sample(part, count * STEP, ModelType.LINE_HEIGHT);
        stretchContrast(grey);
        return LineSteps.of(model.run(grey, count * STEP, HALF, HALF), count, characters.size());
    }

    /** Makes the darkest pixel black and the brightest one white, so that the points in the amounts of a faded receipt are not lost. */
    private static void stretchContrast(float[] grey) {
        float darkest = 1;
        float brightest = 0;
        for (float value : grey) {
            darkest = value < darkest ? value : darkest;
            brightest = value > brightest ? value : brightest;
        }
        float range = Math.max(brightest - darkest, MIN_CONTRAST);
        for (int at = 0; at < grey.length; at++) {
            grey[at] = 1 - (brightest - grey[at]) / range;
        }
    }
}
