package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A picture whose text can be recognised. It holds no pixels. Any thread may use it until its {@link DocumentReader} is closed. Its methods block.
 *
 * @param passage the index of its page among the {@link DocumentReader#passages}
 * @param file the name of the attachment that has it; empty: the item's own file
 * @param page counted from 1; 0: the file has no pages
 */
public record DocumentImage(int passage, String file, int page, PictureKind kind, Source source) {
    /** The PDF or the picture file that one or more pictures come from. */
    public static final class Source {
        private final String name;
        private final FileVersion file;
        private final @Nullable FileVersion prepared;
        private @Nullable String digest;

        /** @param prepared the result of {@link Conversion.Job#PICTURE}, if the file has one already */
        public Source(String name, FileVersion file, @Nullable FileVersion prepared) {
            this.name = name;
            this.file = file;
            this.prepared = prepared;
        }

        private synchronized String digest() throws IOException {
            if (digest == null) {
                digest = PrivateDigest.of(file);
            }
            return digest;
        }
    }

    /** Returns a text that is equal for equal pictures, whatever their files are called. Nothing is rendered for it. */
    public String identity() throws IOException {
        return source.digest() + " " + page + (isInset() ? " without text" : "");
    }

    private boolean isInset() {
        return kind != PictureKind.SCAN && kind != PictureKind.BACKGROUND;
    }

    /**
     * Returns the upright picture as JPEG, PNG or GIF, fine enough for small print. A picture within text comes on its otherwise empty page.
     * Throws IOException with a sentence that names the file and the cause, or CancellationException once it is no longer wanted.
     */
    public byte[] render(BooleanSupplier wanted) throws IOException {
        if (source.prepared != null) {
            return source.prepared.bytes();
        }
        var request = page == 0
                ? new Conversion.Request(Conversion.Job.PICTURE, source.name, List.of())
                : new Conversion.Request(isInset() ? Conversion.Job.PAGES_WITHOUT_TEXT : Conversion.Job.FINE_PAGES,
                        source.name, List.of(page - 1));
        try (var result = Converted.of(request, source.file, wanted)) {
            return (page == 0
                    ? result.file()
                    : result.part(Objects.requireNonNull(result.reply().sections().getFirst().source()))).bytes();
        }
    }
}
