package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.PlainText;
import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads an item's file, and then the files that are attached to it or packed into it, each with the reader for its type. */
final class ItemContent {
    private static final int MAX_NAMED = 5;

    private final Path folder;
    private final SectionWriter output;
    private final @Nullable Misreadings misreadings;
    private final boolean copiesPdfs;
    private final UnpackLimits limits = new UnpackLimits();
    /** For each warning, the files that it concerns. The item's own file has the empty name. */
    private final Map<String, List<String>> warnings = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<ReadingChange> changes = EnumSet.noneOf(ReadingChange.class);
    private boolean showsFormulas;

    private interface Reading {
        void run() throws IOException;
    }

    /**
     * @param misreadings sees each office file, web page and mail of the item; null: nobody asks how they were misread
     * @param copiesPdfs whether the output has each PDF itself, and not only those with pictures
     */
    ItemContent(Path folder, SectionWriter output, @Nullable Misreadings misreadings, boolean copiesPdfs) {
        this.copiesPdfs = copiesPdfs;
        this.misreadings = misreadings;
        this.folder = folder;
        this.output = output;
    }

    /** Returns the warnings. A mail with hundreds of attachments still has only a few. */
    List<String> read(String name, Path file) throws IOException {
        read(name, "", file, 0);
        if (output.sections().isEmpty()) {
            throw new UnreadableException(
                    failures.isEmpty() ? "is empty" : "has no file that can be read: " + some(failures, "; "));
        }
        var all = new ArrayList<String>();
        if (!failures.isEmpty()) {
            all.add(Gaps.certain(
                    "the model did not get " + failures.size() + " of the files inside it: " + some(failures, "; ")));
        }
        warnings.forEach((warning, files) -> {
            if (files.removeIf(String::isEmpty)) {
                all.add(warning);
            }
            if (!files.isEmpty()) {
                all.add(Gaps.inFiles(some(files, ", "), warning));
            }
        });
        return all;
    }

    /** Whether a workbook that was read has formulas in place of results. */
    boolean showsFormulas() {
        return showsFormulas;
    }

    /** How release 0.5.0 has read these files differently. */
    Set<ReadingChange> changes() {
        return changes;
    }

    private static String some(List<String> texts, String separator) {
        return String.join(separator, texts.subList(0, Math.min(MAX_NAMED, texts.size())))
                + (texts.size() > MAX_NAMED ? separator + "and " + (texts.size() - MAX_NAMED) + " more" : "");
    }

    /** @param label its name with those of the archives around it; empty: it is the item's own file */
    private void read(String name, String label, Path file, int depth) throws IOException {
        limits.checkDepth(depth);
        var warn = new Findings(warning -> warnings.computeIfAbsent(warning, _ -> new ArrayList<>()).add(label),
                changes);
        var prefix = label.isEmpty() ? "" : label + "/";
        try (var attachments = new Attachments(folder, limits)) {
            var kind = DocumentKind.of(name, FileVersion.of(file));
            if (kind == DocumentKind.OFFICE) {
                limits.addBytes(unpackedSize(file));
            }
            switch (kind) {
                case PDF -> PdfText.read(label, file, copiesPdfs, output, attachments, warn);
                case PICTURE -> {
                    int pages = Pictures.pages(file);
                    var source = depth == 0 ? Conversion.Span.WHOLE_INPUT : output.copy(file);
                    for (int page = 1; page <= pages; page++) {
                        output.add(new Passage(label, pages == 1 ? 0 : page, "", true), source);
                    }
                }
                case PLAIN -> {
                    var skipped = new SkippedContent();
                    var text = new EncodedAttachments(attachments, skipped, warn)
                            .outOfText(PlainText.readWithFiles(name, FileVersion.of(file), warn));
                    skipped.warning().ifPresent(warn);
                    output.add(new Passage(label, 0, text, false), null);
                }
                case OFFICE, MARKUP -> {
                    var type = OfficeText.detect(name, file);
                    if (type.getSubtype().equals("zip")) {
                        unpack(prefix, file, depth);
                    } else {
                        var text = OfficeText.read(type, file, attachments, warn, () -> showsFormulas = true);
                        output.add(new Passage(label, 0, text, false), null);
                        if (misreadings != null) {
                            misreadings.read(type, file, text);
                        }
                    }
                }
            }
            for (var attached : attachments.files().entrySet()) {
                var inner = prefix + attached.getKey();
                tryInner(inner, () -> read(inner, inner, attached.getValue(), depth + 1));
            }
        }
    }

    /** An office file that understates its sizes is stopped later, by the limits of the libraries, of the text and of the process. */
    private static long unpackedSize(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            if (in.read() != 'P') {
                return 0;
            }
        }
        try (var zip = new ZipArchive(file, Encodings::of)) {
            return (long) zip.members().stream().mapToDouble(member -> member.file().size()).sum();
        } catch (IOException e) {
            throw new UnreadableException(
                    "is damaged or incomplete; get another copy, or let the model examine it with swarm task submit --tool shell");
        }
    }

    private void unpack(String prefix, Path archive, int depth) throws IOException {
        var file = Files.createTempFile(folder, "unpacked", "");
        try (var zip = new ZipArchive(archive, Encodings::of)) {
            var members = zip.members();
            limits.addFiles(members.size());
            for (var member : members) {
                var inner = prefix + Attachments.printable(member.name());
                tryInner(inner, () -> {
                    if (member.file().size() > Conversion.MAX_FILE_BYTES) {
                        throw new UnreadableException(Conversion.TOO_LARGE);
                    }
                    try (var out = Files.newOutputStream(file)) {
                        member.file().copyTo(out);
                    }
                    read(inner, inner, file, depth + 1);
                });
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** A file that cannot be read makes the item to check. A limit of the whole item, or a full disk, ends the conversion. */
    private void tryInner(String name, Reading reading) throws IOException {
        try {
            reading.run();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            if (UnreadableException.endsItem(e)) {
                throw e;
            }
            failures.add(UnreadableException.explain(name, e));
        }
    }
}
