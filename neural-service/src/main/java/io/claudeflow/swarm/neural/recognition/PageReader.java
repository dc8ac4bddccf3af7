package io.claudeflow.swarm.neural.recognition;

import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.Recognition.Legibility;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the areas of one picture, finds out which way up the picture is, and puts the result together. */
final class PageReader {
    /** The picture is taken to be that way up in which this many more areas are legible. */
    private static final int DECIDING_LEAD = 2;
    private static final int MAX_PROBES = 12;
    /** Letters that are upside down may look like others, but the model is seldom as sure of them. */
    private static final double UPRIGHT_CONFIDENCE = 0.95;
    /** Of the length of all words, receipts have up to a tenth that is illegible, and pages in Cyrillic or Arabic two thirds or more. */
    private static final double MAX_ILLEGIBLE_SHARE = 0.4;
    /** In heights of the boxes. Less illegible text than a few words is taken for a logo or a stain. */
    private static final double MIN_ILLEGIBLE_LENGTH = 8;
    /** A piece of lower confidence is left out, as a logo or a stain. */
    private static final double MIN_CONFIDENCE = 0.5;

    private final String model;
    private final LineReader reader;
    private final PictureDecoder.Decoded decoded;
    private final Map<Box, Reading> read = new HashMap<>();

    PageReader(String model, LineReader reader, PictureDecoder.Decoded decoded) {
        this.model = model;
        this.reader = reader;
        this.decoded = decoded;
    }

    Recognition read(TextAreas areas) {
        var boxes = areas.boxes()
                .stream()
                .filter(box -> !box.crosses(areas.direction()))
                .sorted(Comparator.comparingDouble(box -> -box.width() / box.height()))
                .toList();
        boolean flip = isUpsideDown(boxes);
        var across = areas.boxes().stream().filter(box -> box.crosses(areas.direction())).map(this::readEitherWay);
        var readings = Stream.concat(boxes.stream().map(box -> read(flip ? box.flipped() : box)), across).toList();
        return result(readings, areas.direction() + (flip ? Math.PI : 0));
    }

    /** An upright picture costs nothing extra: a box is flipped only if it is not legible, and its first reading becomes a part of the result. */
    private boolean isUpsideDown(List<Box> longestFirst) {
        int lead = 0;
        for (int at = 0; at < Math.min(MAX_PROBES, longestFirst.size()) && Math.abs(lead) < DECIDING_LEAD; at++) {
            var box = longestFirst.get(at);
            if (isUpright(box)) {
                lead--;
            } else if (isUpright(box.flipped())) {
                lead++;
            }
        }
        return lead > 0;
    }

    private boolean isUpright(Box box) {
        var reading = read(box);
        return reading.legible() && reading.confidence() >= UPRIGHT_CONFIDENCE;
    }

    private Reading read(Box box) {
        return read.computeIfAbsent(box, _ -> reader.read(decoded.picture(), box));
    }

    private Reading readEitherWay(Box box) {
        return Stream.of(box, box.flipped())
                .map(this::read)
                .max(Comparator.comparing(Reading::confidence))
                .orElseThrow();
    }

    /** Numbers do not count, because they are legible on a page in any script. */
    static Legibility legibility(List<Reading> readings) {
        double illegible = readings.stream().filter(reading -> !reading.legible()).mapToDouble(Reading::length).sum();
        double legible = readings.stream()
                .filter(reading -> reading.legible() && reading.text().codePoints().anyMatch(Character::isLetter))
                .mapToDouble(Reading::length)
                .sum();
        if (illegible >= MIN_ILLEGIBLE_LENGTH && illegible > MAX_ILLEGIBLE_SHARE * (illegible + legible)) {
            return Legibility.ILLEGIBLE;
        }
        return readings.stream().anyMatch(PageReader::isKept) ? Legibility.LEGIBLE : Legibility.BLANK;
    }

    private static boolean isKept(Reading reading) {
        return reading.confidence() >= MIN_CONFIDENCE;
    }

    private Recognition result(List<Reading> readings, double direction) {
        var pieces = new ArrayList<Recognition.Piece>();
        var lines = new ArrayList<String>();
        for (var line : PageLines.of(readings.stream().filter(PageReader::isKept).toList(), direction)) {
            var text = new StringBuilder();
            for (int at = 0; at < line.size(); at++) {
                var reading = line.get(at);
                text.append(at == 0 ? "" : PageLines.farApart(line.get(at - 1), reading) ? "  " : " ");
                pieces.add(new Recognition.Piece(reading.text(), reading.confidence(), lines.size(), text.length(),
                        corners(reading.box())));
                text.append(reading.text());
            }
            lines.add(text.toString());
        }
        int rotation = Math.floorMod(-90 * Math.round(direction / (Math.PI / 2)), 360);
        return new Recognition(model, decoded.width(), decoded.height(), rotation, legibility(readings),
                String.join("\n", lines), pieces);
    }

    private List<Recognition.Point> corners(Box box) {
        double right = box.width() / 2;
        double bottom = box.height() / 2;
        return List.of(point(box, -right, -bottom), point(box, right, -bottom), point(box, right, bottom),
                point(box, -right, bottom));
    }

    private Recognition.Point point(Box box, double along, double below) {
        return new Recognition.Point(Math.clamp(Math.round(box.xAt(along, below) * decoded.step()), 0, decoded.width()),
                Math.clamp(Math.round(box.yAt(along, below) * decoded.step()), 0, decoded.height()));
    }
}
