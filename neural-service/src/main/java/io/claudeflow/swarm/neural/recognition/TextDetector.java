package io.claudeflow.swarm.neural.recognition;

import java.util.List;

/**
 * Finds the areas with text. The model's time and memory grow with the pixels that it gets, so it first gets a small copy of the picture, which is
 * enough for most receipts. It gets a second copy only if the text is too small in the first one, or is far from upright.
 */
final class TextDetector {
    private static final double FIRST_PIXELS = 350_000;
    /** The model needs about 180 bytes of native memory for each pixel. */
    private static final double MAX_PIXELS = 2_000_000;
    private static final double MAX_SIDE = 6_000;
    private static final double MAX_SCALE = 2;
    /** Lines that are lower in the model's input, in pixels, run together or are missed. */
    private static final double MIN_HEIGHT = 12;
    private static final double GOOD_HEIGHT = 17;
    private static final double MAX_SKEW = Math.toRadians(15);
    /** The sides of the model's input are multiples of this number of pixels. */
    private static final int GRID = 32;
    private static final int MARGIN = 8;
    private static final float[] MEAN = {0.485f, 0.456f, 0.406f};
    private static final float[] DEVIATION = {0.229f, 0.224f, 0.225f};

    private final PictureModel model;

    TextDetector(PictureModel model) {
        this.model = model;
    }

    /** Returns the areas in the picture's coordinates. */
    TextAreas find(GreyImage picture) {
        var content = picture.content();
        if (content.width() == 0) {
            return new TextAreas(0, List.of());
        }
        double firstScale = scale(content, FIRST_PIXELS);
        var first = find(picture, content, firstScale);
        double height = smallHeight(first.boxes());
        boolean small = height * firstScale < MIN_HEIGHT && firstScale < MAX_SCALE;
        boolean turned = Math.abs(first.direction()) > MAX_SKEW;
        if (!small && !turned) {
            return first;
        }
        var view = turned ? content.enclosedAt(first.direction()) : content;
        return find(picture, view, Math.min(scale(view, MAX_PIXELS), small ? GOOD_HEIGHT / height : firstScale));
    }

    private static double scale(Box view, double pixels) {
        return Math.min(Math.min(MAX_SCALE, MAX_SIDE / Math.max(view.width(), view.height())),
                Math.sqrt(pixels / (view.width() * view.height())));
    }

    /** The height that a quarter of the boxes do not exceed, or 0 if there are none. */
    private static double smallHeight(List<Box> boxes) {
        return boxes.stream().mapToDouble(Box::height).sorted().skip(boxes.size() / 4).findFirst().orElse(0);
    }

    private TextAreas find(GreyImage picture, Box part, double scale) {
        int columns = GRID * (int) Math.ceil((part.width() * scale + 2 * MARGIN) / GRID);
        int rows = GRID * (int) Math.ceil((part.height() * scale + 2 * MARGIN) / GRID);
        var view = new Box(part.x(), part.y(), columns / scale, rows / scale, part.angle());
        var map = model.run(picture.sample(view, columns, rows), columns, MEAN, DEVIATION).floats();
        var areas = TextAreas.of(map, columns);
        return new TextAreas(view.angle() + areas.direction(), areas.boxes().stream().map(box -> {
            double along = box.x() / scale - view.width() / 2;
            double below = box.y() / scale - view.height() / 2;
            return new Box(view.xAt(along, below), view.yAt(along, below), box.width() / scale, box.height() / scale,
                    view.angle() + box.angle());
        }).toList());
    }
}
