package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.documents.sheet.ExactFormats;
import io.claudeflow.swarm.documents.sheet.Sheet;
import io.claudeflow.swarm.documents.sheet.Workbook;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.tika.mime.MediaType;

/**
 * Finds out how release 0.6.0 has misread the office files of an item. In doubt, it has. Later releases need no such list, because the key of a kept
 * answer has the digest of the text that its model got.
 */
final class Misreadings {
    /** The XML parser of that release has stopped after so many escaped characters. */
    private static final int MAX_ESCAPES = 100_000;

    private final Set<String> effects = new LinkedHashSet<>();
    private final ExactFormats exact = new ExactFormats(false);

    /**
     * Each one continues a sentence that begins with "the model".
     *
     * @param changes those that the readers have noticed themselves
     */
    List<String> effects(Set<ReadingChange> changes) {
        if (changes.contains(ReadingChange.ROUNDED_NUMBERS)) {
            effects.add(ReadingChange.ROUNDED_NUMBERS.effect);
        }
        return List.copyOf(effects);
    }

    void read(MediaType type, Path file, String text) throws IOException {
        var subtype = type.getSubtype();
        if (subtype.equals("vnd.ms-excel")) {
            effects.add("may have got rounded numbers, or wrong names of sheets");
        } else if (subtype.endsWith("outlook")) {
            effects.add("may have got a garbled mail, or none of its dates");
        } else if (subtype.matches("msword|vnd\\.ms-powerpoint") && text.contains("^")) {
            effects.add("got superscripts as ordinary digits");
        } else if (subtype.contains("wordprocessingml") && hasTooManyEscapes(text)) {
            effects.add("may not have got the end of the document");
        } else if (subtype.contains("presentationml") && hasMovedSlides(file)) {
            effects.add("may have got the slides in another order");
        } else if (subtype.matches(OfficeText.WORKBOOK) && hasRoundedNumbers(file)) {
            effects.add(ReadingChange.ROUNDED_NUMBERS.effect);
        }
    }

    private static boolean hasTooManyEscapes(String text) {
        return text.chars().filter(one -> "&<>\"'".indexOf(one) >= 0).count() > MAX_ESCAPES;
    }

    /** A slide that keeps its place has a higher number in its file name and in its relationship than the slides before it. */
    private static boolean hasMovedSlides(Path file) throws IOException {
        try (var zip = FileSystems.newFileSystem(file)) {
            var main = zip.getPath("/ppt/presentation.xml");
            var slides = OfficeXml.related(main, "slide");
            var ids = OfficeXml.readIfIntact(main)
                    .stream()
                    .flatMap(xml -> OfficeXml.all(xml, "sldId").stream())
                    .map(slide -> slide.getAttribute("r:id"))
                    .filter(slides::containsKey)
                    .toList();
            return !ascends(ids) || !ascends(ids.stream().map(id -> String.valueOf(slides.get(id))).toList());
        }
    }

    private static boolean ascends(List<String> names) {
        var numbers = names.stream().map(name -> OfficeXml.count(name.replaceAll("\\D", ""))).toList();
        return numbers.equals(numbers.stream().sorted().toList());
    }

    private boolean hasRoundedNumbers(Path file) throws IOException {
        try (var workbook = new Workbook(file)) {
            for (var tab : workbook.tabs()) {
                if (workbook.readWithValues(tab, Integer.MAX_VALUE, Conversion.MAX_TEXT_CHARS)
                        .rows()
                        .stream()
                        .anyMatch(this::hasRoundedNumber)) {
                    return true;
                }
            }
            return false;
        }
    }

    private boolean hasRoundedNumber(Sheet.Row row) {
        return row.values()
                .values()
                .stream()
                .anyMatch(value -> value instanceof CellValue.Numeric number
                        && !number.shown().equals(exact.formatRawCellContents(number.value(), -1, number.format())));
    }
}
