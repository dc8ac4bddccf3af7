package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Gaps;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the pictures and embedded files of a document, which are not turned into text. */
final class SkippedContent {
    private static final int MAX_NAMED = 5;
    private static final int MAX_NAME_CHARS = 60;
    private static final Pattern PICTURE = Pattern
            .compile("(?is).*\\.(png|jpe?g|gif|bmp|tiff?|[ew]mf|svg|webp|wdp|pict?)");
    /** The size of a picture in a workbook is not known, so its format tells whether it may be a photo or a scan. */
    private static final Pattern SCAN = Pattern.compile("(?is).*\\.(jpe?g|tiff?)");

    private final Set<String> pictures = new LinkedHashSet<>();
    private final Set<String> files = new LinkedHashSet<>();
    private boolean mayHaveValues;

    /** A logo, or a picture that the file does not contain. */
    void picture(String path) {
        pictures.add(name(path));
    }

    /** An embedded picture, which may be a pasted scan unless it is small or a drawing. */
    void picture(String path, Path content) {
        picture(path);
        mayHaveValues |= Pictures.isPicture(content) && !Pictures.isLogo(content);
    }

    /** An attachment, or any other embedded file. */
    void file(String path) {
        (PICTURE.matcher(path).matches() ? pictures : files).add(name(path));
        mayHaveValues |= !PICTURE.matcher(path).matches() || SCAN.matcher(path).matches();
    }

    /** A signature, or another form of a text that was read. */
    void redundantFile(String path) {
        files.add(name(path));
    }

    Optional<String> warning() {
        return describe().map(content -> "the model did not get " + content)
                .map(sentence -> mayHaveValues ? Gaps.possible(sentence) : sentence);
    }

    private String name(String path) {
        var name = path.startsWith("data:")
                ? ""
                : path.replaceFirst("(?s)\\?.*", "")
                        .replaceFirst("(?s)^(embedded:|.*[/\\\\])", "")
                        .replaceAll("\\p{Cc}", " ");
        if (name.isBlank()) {
            return "unnamed " + (pictures.size() + files.size() + 1);
        }
        return name.length() <= MAX_NAME_CHARS ? name : "…" + name.substring(name.length() - MAX_NAME_CHARS);
    }

    /** Such as "2 pictures (a.png, b.png)"; empty if nothing was skipped. */
    Optional<String> describe() {
        return Optional.of(Stream.of(describe(files, "attached file"), describe(pictures, "picture"))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" and "))).filter(text -> !text.isEmpty());
    }

    private static String describe(Set<String> names, String noun) {
        return names.isEmpty()
                ? ""
                : names.size() + " " + noun + (names.size() == 1 ? "" : "s")
                        + names.stream()
                                .limit(MAX_NAMED)
                                .collect(Collectors.joining(", ", " (", names.size() > MAX_NAMED ? ", …)" : ")"));
    }
}
