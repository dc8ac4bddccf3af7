package io.claudeflow.swarm.documents.page;

/** A rectangle within a picture. It is measured from the top left corner, in fractions of the picture's width and height. */
public record Box(double x, double y, double width, double height) {
    /** The picture of a page has fewer pixels on a side than this, and short numbers keep the JSON of a page small. */
    private static final double STEPS = 10_000;

    /** Returns the part of the rectangle with these edges that is within the picture. */
    public static Box between(double left, double top, double right, double bottom) {
        long x = steps(left);
        long y = steps(top);
        return new Box(x / STEPS, y / STEPS, (steps(right) - x) / STEPS, (steps(bottom) - y) / STEPS);
    }

    private static long steps(double fraction) {
        return Math.clamp(Math.round(fraction * STEPS), 0, (int) STEPS);
    }

    double right() {
        return x + width;
    }

    double bottom() {
        return y + height;
    }

    /** Returns the smallest box that contains both. */
    Box union(Box other) {
        return between(Math.min(x, other.x), Math.min(y, other.y), Math.max(right(), other.right()),
                Math.max(bottom(), other.bottom()));
    }

    /** Returns where the box is after its picture was turned clockwise by a multiple of 90 degrees. */
    public Box turned(int degrees) {
        return switch (Math.floorMod(degrees, 360)) {
            case 90 -> between(1 - bottom(), x, 1 - y, right());
            case 180 -> between(1 - right(), 1 - bottom(), 1 - x, 1 - y);
            case 270 -> between(y, 1 - right(), bottom(), 1 - x);
            default -> this;
        };
    }
}
