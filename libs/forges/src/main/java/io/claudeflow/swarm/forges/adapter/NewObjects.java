package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;

/** The objects of a push. The contents of files are read only while the pack (gitformat-pack) is written. One thread. */
final class NewObjects {
    private static final int PACK_VERSION = 2;

    private final Map<ObjectId, Entry> entries = new LinkedHashMap<>();

    /** It can be opened any number of times. */
    interface Content {
        InputStream open() throws IOException;
    }

    private record Entry(int type, long size, Content content) {}

    static ObjectId idOf(int type, byte[] content) {
        try (var ids = new ObjectInserter.Formatter()) {
            return ids.idFor(type, content);
        }
    }

    ObjectId add(int type, byte[] content) {
        var id = idOf(type, content);
        entries.put(id, new Entry(type, content.length, () -> new ByteArrayInputStream(content)));
        return id;
    }

    void remove(ObjectId id) {
        entries.remove(id);
    }

    void addFile(ObjectId id, long size, Content content) {
        entries.put(id, new Entry(Constants.OBJ_BLOB, size, content));
    }

    /** Leaves the stream open. */
    void writePack(OutputStream target) throws IOException {
        var digest = Constants.newMessageDigest();
        var output = new DigestOutputStream(target, digest);
        output.write(ByteBuffer.allocate(12)
                .put("PACK".getBytes(UTF_8))
                .putInt(PACK_VERSION)
                .putInt(entries.size())
                .array());
        for (var entry : entries.values()) {
            int next = (entry.type() << 4) | (int) (entry.size() & 15);
            for (long rest = entry.size() >>> 4; rest > 0; rest >>>= 7) {
                output.write(next | 128);
                next = (int) (rest & 127);
            }
            output.write(next);
            try (var deflater = new Deflater(Deflater.BEST_SPEED); var content = entry.content().open()) {
                var compressed = new DeflaterOutputStream(output, deflater, 16 << 10);
                content.transferTo(compressed);
                compressed.finish();
            }
        }
        target.write(digest.digest());
    }
}
