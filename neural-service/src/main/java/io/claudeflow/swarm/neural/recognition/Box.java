package io.claudeflow.swarm.neural.recognition;

/**
 * A rectangle in a picture, which may be turned. Lengths are in pixels, and y grows downwards.
 *
 * @param x of the centre
 * @param y of the centre
 * @param width the length in the direction of reading
 * @param angle the direction of reading in radians: 0 is to the right, and a quarter turn is downwards
 */
record Box(double x, double y, double width, double height, double angle) {
    /** The x of the point that lies so far from the centre, in the direction of reading and below that direction. */
    double xAt(double along, double below) {
        return x + along * Math.cos(angle) - below * Math.sin(angle);
    }

    double yAt(double along, double below) {
        return y + along * Math.sin(angle) + below * Math.cos(angle);
    }

    /** The same rectangle, read in the opposite direction. */
    Box flipped() {
        return new Box(x, y, width, height, angle + Math.PI);
    }

    /** The same rectangle, read in that one of its two directions which is nearer to the given direction. */
    Box facing(double direction) {
        return new Box(x, y, width, height, direction + Math.IEEEremainder(angle - direction, Math.PI));
    }

    /** Whether the box stands across the given direction, like a note in the margin of a page. */
    boolean crosses(double direction) {
        return Math.abs(Math.IEEEremainder(angle - direction, Math.PI)) > Math.PI / 4;
    }

    /** This box in the coordinates of a picture that is turned so that the given direction points to the right. */
    Box seenFrom(double direction) {
        double cos = Math.cos(direction);
        double sin = Math.sin(direction);
        return new Box(x * cos + y * sin, y * cos - x * sin, width, height,
                Math.IEEEremainder(angle - direction, 2 * Math.PI));
    }

    /** The smallest box of the given direction that contains this box. */
    Box enclosedAt(double direction) {
        double cos = Math.abs(Math.cos(angle - direction));
        double sin = Math.abs(Math.sin(angle - direction));
        return new Box(x, y, width * cos + height * sin, width * sin + height * cos, direction);
    }
}
