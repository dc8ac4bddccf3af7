package io.claudeflow.swarm.cli.mcp;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Keeps the bytes from an offset on, as long as they have room in a string of JSON. It does not end inside a character. */
final class Page extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final long offset;
    private int room;
    private long total;

    Page(long offset, int room) {
        this.offset = offset;
        this.room = room;
    }

    @Override
    public void write(int value) {
        boolean endsCharacter = (value & 0xC0) == 0x80 && room > -3;
        if (total++ == offset + kept.size() && (room > 0 || endsCharacter)) {
            kept.write(value);
            room -= "\"\\\n\r\t".indexOf(value) >= 0 ? 2 : (value & 0xFF) < ' ' ? 6 : 1;
        }
    }

    void writeText(String text) {
        for (byte value : text.getBytes(StandardCharsets.UTF_8)) {
            write(value);
        }
    }

    String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }

    /** How many bytes were written, including those before and after the page. */
    long total() {
        return total;
    }

    /** The offset of the first byte after the page. */
    long end() {
        return offset + kept.size();
    }

    int room() {
        return room;
    }
}
