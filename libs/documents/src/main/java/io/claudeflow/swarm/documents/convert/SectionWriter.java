package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Passage;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the texts and the pictures of one conversion into one file, and lists where they are. */
final class SectionWriter implements Closeable {
    private final OutputStream out;
    private final List<Conversion.Section> sections = new ArrayList<>();
    private long written;
    private long chars;

    SectionWriter(Path output) throws IOException {
        out = new BufferedOutputStream(Files.newOutputStream(output));
    }

    /** @param source see {@link Conversion.Section#source} */
    void add(Passage passage, Conversion.@Nullable Span source) throws IOException {
        add(passage, source, null);
    }

    void add(Passage passage, Conversion.@Nullable Span source, Conversion.@Nullable Inset inset) throws IOException {
        chars += passage.text().length();
        if (chars > Conversion.MAX_TEXT_CHARS) {
            throw UnreadableException.tooMuchText();
        } else if (sections.size() == Conversion.MAX_SECTIONS) {
            throw UnreadableException.beyondLimit("has more than " + Conversion.MAX_SECTIONS + " pages; split it");
        }
        sections.add(new Conversion.Section(passage.file(), passage.page(),
                write(passage.text().getBytes(StandardCharsets.UTF_8)), passage.picture(), source, inset));
    }

    Conversion.Span write(byte[] bytes) throws IOException {
        out.write(bytes);
        return advance(bytes.length);
    }

    Conversion.Span copy(Path file) throws IOException {
        return advance(Files.copy(file, out));
    }

    private Conversion.Span advance(long bytes) {
        written += bytes;
        return new Conversion.Span(written - bytes, bytes);
    }

    List<Conversion.Section> sections() {
        return sections;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
