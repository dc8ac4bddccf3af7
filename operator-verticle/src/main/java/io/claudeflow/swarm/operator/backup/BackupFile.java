package io.claudeflow.swarm.operator.backup;

import com.fasterxml.jackson.core.JacksonException;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.spec.ClusterNames;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A backup: a zip file with an entry for each part and a manifest. A part is a series of pages, each preceded by its length. An instance
 * stands for a file that has been checked from its first byte to its last.
 */
final class BackupFile implements Closeable {
    /** Format 2 adds the SwarmTasks, which a reader of format 1 would drop in silence. */
    static final int FORMAT = 2;

    private static final String MANIFEST = "manifest.json";
    private static final int LARGEST_MANIFEST = 64 << 10;

    private final ZipFile zip;
    private final Manifest manifest;

    /**
     * @param parts        by {@link BackupPart#word}
     * @param restoredFrom the backup from which its swarm had started; null: none, or the format is 1
     */
    record Manifest(int format, String id, String namespace, String name, String release, Map<String, Part> parts,
            @Nullable String restoredFrom) {}

    /**
     * @param entry      its name in the zip file
     * @param incidental see {@link PartTransfer.Page#incidental}
     * @param bytes      of its pages, with their lengths
     * @param copiedFrom the backup that has saved it, if its service did not answer for this one
     */
    record Part(String entry, long items, long incidental, long bytes, String sha256, @Nullable String copiedFrom) {}

    /** Takes pages in their order. */
    interface PageSink {
        void accept(byte[] page, boolean last) throws IOException;
    }

    private BackupFile(ZipFile zip, Manifest manifest) {
        this.zip = zip;
        this.manifest = manifest;
    }

    /** Throws if the file is cut, damaged or of a newer format. */
    static BackupFile open(Path file) throws IOException {
        ZipFile zip;
        try {
            zip = new ZipFile(file.toFile());
        } catch (ZipException | EOFException e) {
            throw new IOException("the file is cut, or is no backup (" + e.getMessage() + ")", e);
        }
        try {
            var manifest = manifest(zip);
            for (var part : manifest.parts().entrySet()) {
                check(zip, part.getKey(), part.getValue());
            }
            return new BackupFile(zip, manifest);
        } catch (ZipException | EOFException | JacksonException | IllegalArgumentException e) {
            zip.close();
            throw new IOException("the file is damaged: " + e.getMessage(), e);
        } catch (IOException e) {
            zip.close();
            throw e;
        }
    }

    private static Manifest manifest(ZipFile zip) throws IOException {
        var entry = entry(zip, MANIFEST);
        var bytes = zip.getInputStream(entry).readNBytes(LARGEST_MANIFEST);
        // ZipFile does not compare checksums, and nothing else covers the manifest.
        var checksum = new CRC32();
        checksum.update(bytes);
        if (checksum.getValue() != entry.getCrc()) {
            throw new ZipException("its manifest has a wrong checksum");
        }
        var json = Json.MAPPER.readTree(bytes);
        int format = json.path("format").asInt();
        if (format < 1 || format > FORMAT || !json.path("parts").isObject()) {
            throw new IOException(
                    "the file has format " + json.path("format").asText("none") + ", and this release reads 1 to "
                            + FORMAT + ": install the release that has written it");
        }
        return Json.MAPPER.treeToValue(json, Manifest.class);
    }

    private static void check(ZipFile zip, String name, Part part) throws IOException {
        var entry = entry(zip, part.entry());
        if (entry.getSize() != part.bytes() || !Sha256.hex(zip.getInputStream(entry)).equals(part.sha256())) {
            throw new ZipException("its part '" + name + "' has a wrong SHA-256");
        }
    }

    private static ZipEntry entry(ZipFile zip, String name) throws ZipException {
        var entry = zip.getEntry(name);
        if (entry == null) {
            throw new ZipException("it has no '" + name + "'");
        }
        return entry;
    }

    Manifest manifest() {
        return manifest;
    }

    @Nullable
    Part part(BackupPart part) {
        return manifest.parts().get(part.word());
    }

    /** How many tasks, entries or models a part has; 0 if it is missing. */
    long items(BackupPart part) {
        var stored = part(part);
        return stored == null ? 0 : stored.items();
    }

    /** Passes the pages of a part that the file has. */
    void pages(BackupPart part, PageSink sink) throws IOException {
        var stored = Objects.requireNonNull(part(part));
        long left = stored.bytes();
        try (var in = new DataInputStream(new BufferedInputStream(zip.getInputStream(entry(zip, stored.entry()))))) {
            while (left > 0) {
                var page = in.readNBytes(in.readInt());
                left -= Integer.BYTES + page.length;
                sink.accept(page, left == 0);
            }
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** Writes a backup. A part may be begun again after a failure, because only the manifest says which entry counts. */
    static final class Writer implements Closeable {
        private final ZipOutputStream zip;
        private final Map<String, Part> parts = new LinkedHashMap<>();
        private MessageDigest digest = Sha256.digest();
        private String entry = "";
        private int entries;
        private long bytes;

        Writer(Path file) throws IOException {
            zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
            zip.setLevel(Deflater.BEST_SPEED);
        }

        void begin(BackupPart part) throws IOException {
            entry = ++entries + "-" + part.word();
            zip.putNextEntry(new ZipEntry(entry));
            digest = Sha256.digest();
            bytes = 0;
        }

        void page(byte[] page) throws IOException {
            var out = new DataOutputStream(new DigestOutputStream(zip, digest));
            out.writeInt(page.length);
            out.write(page);
            bytes += Integer.BYTES + page.length;
        }

        void end(BackupPart part, long items, long incidental, @Nullable String copiedFrom) {
            parts.put(part.word(),
                    new Part(entry, items, incidental, bytes, HexFormat.of().formatHex(digest.digest()), copiedFrom));
        }

        void finish(BackupId id, ClusterNames swarm, @Nullable String restoredFrom) throws IOException {
            zip.putNextEntry(new ZipEntry(MANIFEST));
            zip.write(Json.MAPPER.writerWithDefaultPrettyPrinter()
                    .writeValueAsBytes(new Manifest(FORMAT, id.toString(), swarm.namespace(), swarm.cluster(),
                            Release.VERSION, parts, restoredFrom)));
        }

        @Override
        public void close() throws IOException {
            zip.close();
        }
    }
}
