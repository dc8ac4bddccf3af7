package io.claudeflow.swarm.neural.recognition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Arranges pieces of text into lines. On a photo the slope of the lines changes over the page, so each piece looks for its neighbours along the slope
 * of the long pieces near it. Near neighbours are joined first, and a line takes no piece that stands above or below one of its own.
 */
final class PageLines {
    /** Two pieces of one line are at most this share of their mean height apart, across the line. */
    private static final double MAX_OFFSET = 0.5;
    /** The slope of a piece counts half at this distance, in heights of the piece that looks for neighbours. */
    private static final double REACH = 3;

    /** A piece, its box on the upright page, and the line that it belongs to so far. */
    private static final class Placed {
        private final Reading reading;
        private final Box box;
        private double slope;
        private List<Placed> line = new ArrayList<>();

        Placed(Reading reading, double direction) {
            this.reading = reading;
            this.box = reading.box().seenFrom(direction);
        }
    }

    /** @param cost low for pieces that are near each other and on the same height */
    private record Pair(Placed first, Placed second, double cost) {}

    private PageLines() {}

    /** Returns the lines from top to bottom, each from left to right. Pieces that stand across the page's direction follow, each as a line of its own. */
    static List<List<Reading>> of(List<Reading> readings, double direction) {
        var pieces = readings.stream()
                .filter(reading -> !reading.box().crosses(direction))
                .map(reading -> new Placed(reading, direction))
                .sorted(Comparator.comparingDouble(piece -> piece.box.x()))
                .toList();
        for (var piece : pieces) {
            piece.slope = slopeNear(piece.box, pieces);
            piece.line.add(piece);
        }
        pairs(pieces).forEach(PageLines::join);
        double middle = pieces.stream().mapToDouble(piece -> piece.box.x()).average().orElse(0);
        var lines = pieces.stream()
                .filter(piece -> piece.line.getFirst().equals(piece))
                .sorted(Comparator.comparingDouble(piece -> heightAt(middle, piece.line)))
                .map(piece -> piece.line.stream().map(member -> member.reading).toList());
        return Stream.concat(lines, readings.stream().filter(reading -> reading.box().crosses(direction)).map(List::of))
                .toList();
    }

    /** The weighted median of the slopes. The angle of a box is the more exact, the longer the box is, and a slanted stamp must not move the result. */
    private static double slopeNear(Box box, List<Placed> pieces) {
        record Vote(double angle, double weight) {}
        var votes = pieces.stream().map(other -> {
            double length = other.box.width() / other.box.height();
            double distance = (other.box.y() - box.y()) / (REACH * box.height());
            return new Vote(other.box.angle(), length * length / (1 + distance * distance));
        }).sorted(Comparator.comparingDouble(Vote::angle)).toList();
        double remaining = votes.stream().mapToDouble(Vote::weight).sum() / 2;
        for (var vote : votes) {
            remaining -= vote.weight();
            if (remaining <= 0) {
                return Math.tan(vote.angle());
            }
        }
        return 0;
    }

    private static List<Pair> pairs(List<Placed> pieces) {
        var pairs = new ArrayList<Pair>();
        for (int at = 0; at < pieces.size(); at++) {
            var left = pieces.get(at);
            for (var right : pieces.subList(at + 1, pieces.size())) {
                double height = (left.box.height() + right.box.height()) / 2;
                double rise = (left.slope + right.slope) / 2 * (right.box.x() - left.box.x());
                double offset = Math.abs(right.box.y() - left.box.y() - rise) / height;
                if (offset <= MAX_OFFSET) {
                    pairs.add(new Pair(left, right, offset + gap(left.box, right.box) / height / 50));
                }
            }
        }
        pairs.sort(Comparator.comparingDouble(Pair::cost));
        return pairs;
    }

    private static void join(Pair pair) {
        var first = pair.first().line;
        var second = pair.second().line;
        if (first.getFirst().equals(second.getFirst())
                || first.stream().anyMatch(one -> second.stream().anyMatch(other -> stacked(one.box, other.box)))) {
            return;
        }
        first.addAll(second);
        first.sort(Comparator.comparingDouble(piece -> piece.box.x()));
        second.forEach(piece -> piece.line = first);
    }

    /** The boxes of neighbours in a line may overlap by their margins. */
    private static boolean stacked(Box one, Box other) {
        return -gap(one, other) > Math.min(Math.min(one.width(), other.width()) * 0.75, one.height() + other.height());
    }

    /** The horizontal distance between two boxes, which is negative if they overlap. */
    private static double gap(Box one, Box other) {
        return Math.abs(one.x() - other.x()) - (one.width() + other.width()) / 2;
    }

    private static double heightAt(double x, List<Placed> line) {
        return line.stream()
                .mapToDouble(piece -> piece.box.y() + piece.slope * (x - piece.box.x()))
                .average()
                .orElseThrow();
    }

    /** Whether two neighbours in a line are farther apart than the words of a sentence. */
    static boolean farApart(Reading left, Reading right) {
        double direction = left.box().angle();
        return gap(left.box().seenFrom(direction), right.box().seenFrom(direction)) > left.box().height() / 2;
    }
}
