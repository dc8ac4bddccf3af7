package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps about the last megabyte of a log of any length, and half a megabyte around its first failure if that is further up. Any thread. */
final class LogBlocks extends OutputStream {
    /** The line that stands for the blocks that were dropped. */
    static final String GAP = "[... a long part of the log is left out ...]";

    private static final int BLOCK_BYTES = 256 << 10;
    private static final int LAST_BLOCKS = 4;

    // All texts have one character for each byte.
    private final StringBuilder filling = new StringBuilder();
    private final Deque<String> last = new ArrayDeque<>();
    private String dropped = "";
    private String aroundFailure = "";
    private boolean gapBefore;
    private boolean gapAfter;

    @Override
    public void write(int value) {
        write(new byte[]{(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        filling.append(new String(bytes, offset, length, ISO_8859_1));
        while (filling.length() >= BLOCK_BYTES) {
            // A secret that was cut in two would not be recognised.
            int end = filling.lastIndexOf("\n", BLOCK_BYTES - 1);
            end = end < BLOCK_BYTES / 2 ? filling.lastIndexOf(" ", BLOCK_BYTES - 1) : end;
            end = end < BLOCK_BYTES / 2 ? BLOCK_BYTES : end + 1;
            last.add(filling.substring(0, end));
            filling.delete(0, end);
            if (last.size() > LAST_BLOCKS) {
                drop(last.remove());
            }
        }
    }

    private void drop(String block) {
        if (!aroundFailure.isEmpty()) {
            gapAfter = true;
        } else if (LogExcerpt.hasFailure(block)) {
            aroundFailure = dropped + block;
            dropped = "";
        } else {
            gapBefore |= !dropped.isEmpty();
            dropped = block;
        }
    }

    synchronized String text() {
        var text = (gapBefore ? GAP + "\n" : "") + aroundFailure + dropped + (gapAfter ? "\n" + GAP + "\n" : "")
                + String.join("", last) + filling;
        return new String(text.getBytes(ISO_8859_1), UTF_8);
    }
}
