package io.claudeflow.swarm.neural.recognition;

import org.jspecify.annotations.Nullable;

/** A picture with one byte of brightness for each pixel. One thread uses it. */
public final class GreyImage {
    /** The least difference in brightness between neighbouring pixels that may be the edge of a letter. */
    private static final int EDGE = 12;
    /** Margins are searched in a copy with at most this many pixels, in which the grain of the paper has vanished. */
    private static final int MARGIN_PIXELS = 1_000_000;

    private final byte[] pixels;
    private final int width;
    private final int height;
    private @Nullable GreyImage half;

    /** @param pixels row by row from the top; the array is not copied */
    public GreyImage(byte[] pixels, int width, int height) {
        this.pixels = pixels;
        this.width = width;
        this.height = height;
    }

    /** The part of the picture without its plain margins. The box is empty if the whole picture is plain. */
    Box content() {
        if (pixels.length > MARGIN_PIXELS) {
            var box = half().content();
            return new Box(2 * box.x(), 2 * box.y(), 2 * box.width(), 2 * box.height(), 0);
        }
        int left = width;
        int right = -1;
        int top = height;
        int bottom = -1;
        for (int y = 0; y < height; y++) {
            for (int x = 1; x < width; x++) {
                if (Math.abs(at(y * width + x) - at(y * width + x - 1)) >= EDGE) {
                    left = Math.min(left, x - 1);
                    right = Math.max(right, x + 1);
                    top = Math.min(top, y);
                    bottom = y + 1;
                }
            }
        }
        return new Box((left + right) / 2.0, (top + bottom) / 2.0, Math.max(0, right - left), Math.max(0, bottom - top),
                0);
    }

    /** Returns what the box shows, upright and scaled to that size, row by row from 0 for black to 1 for white. The picture's edge continues beyond the picture. */
    float[] sample(Box box, int columns, int rows) {
        double across = box.width() / columns;
        double down = box.height() / rows;
        // Interpolation looks at two pixels in each direction, so a longer step would skip thin strokes.
        if (Math.min(across, down) > 1.7) {
            return half().sample(new Box(box.x() / 2, box.y() / 2, box.width() / 2, box.height() / 2, box.angle()),
                    columns, rows);
        }
        var values = new float[columns * rows];
        double stepX = across * Math.cos(box.angle());
        double stepY = across * Math.sin(box.angle());
        for (int row = 0; row < rows; row++) {
            double along = (across - box.width()) / 2;
            double below = (row + 0.5) * down - box.height() / 2;
            double x = box.xAt(along, below) - 0.5;
            double y = box.yAt(along, below) - 0.5;
            for (int column = 0; column < columns; column++) {
                values[row * columns + column] = interpolate(x + column * stepX, y + column * stepY);
            }
        }
        return values;
    }

    private float interpolate(double x, double y) {
        // Math.clamp takes several times as long without the optimising compiler, which a local swarm does not use.
        double insideX = x < 0 ? 0 : x > width - 1 ? width - 1 : x;
        double insideY = y < 0 ? 0 : y > height - 1 ? height - 1 : y;
        int left = (int) insideX;
        int top = (int) insideY;
        int first = top * width + left;
        int right = left < width - 1 ? 1 : 0;
        int next = top < height - 1 ? first + width : first;
        double upper = at(first) + (insideX - left) * (at(first + right) - at(first));
        double lower = at(next) + (insideX - left) * (at(next + right) - at(next));
        return (float) (upper + (insideY - top) * (lower - upper)) / 255;
    }

    private int at(int index) {
        return pixels[index] & 0xff;
    }

    /** The picture at half its size, in which each pixel is the mean of four. */
    private GreyImage half() {
        if (half == null) {
            int columns = (width + 1) / 2;
            int rows = (height + 1) / 2;
            var means = new byte[columns * rows];
            for (int row = 0; row < rows; row++) {
                int upper = 2 * row * width;
                int lower = Math.min(2 * row + 1, height - 1) * width;
                for (int column = 0; column < columns; column++) {
                    int left = 2 * column;
                    int right = left + 1 < width ? left + 1 : left;
                    int sum = at(upper + left) + at(upper + right) + at(lower + left) + at(lower + right);
                    means[row * columns + column] = (byte) ((sum + 2) >> 2);
                }
            }
            half = new GreyImage(means, columns, rows);
        }
        return half;
    }
}
