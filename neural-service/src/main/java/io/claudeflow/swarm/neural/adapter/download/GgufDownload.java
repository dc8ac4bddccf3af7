package io.claudeflow.swarm.neural.adapter.download;

import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/** Fetches the file of the local language model, unless the volume has it already. */
public final class GgufDownload {
    private static final byte[] MAGIC = "GGUF".getBytes(StandardCharsets.US_ASCII);
    private static final int MEGABYTE = 1_000_000;

    private final String source;
    private final Path file;
    private final ModelDownloader downloader;
    private volatile String progress;

    public GgufDownload(String source, Path file, Outbound outbound, ModelHub hub) {
        this.source = source;
        this.file = file;
        downloader = new ModelDownloader(file.resolveSibling("s3"), null, outbound, hub);
        progress = "Downloading " + shown();
    }

    /** How far it is, or why the last attempt has failed. Any thread. */
    public String progress() {
        return progress;
    }

    private String shown() {
        return DeclaredModel.of("", "", source).shownPath();
    }

    /** Blocks. Returns whether the file is there. */
    public boolean fetch() {
        var origin = file.resolveSibling("source");
        var part = file.resolveSibling("part");
        try {
            if (Files.exists(file) && Files.exists(origin) && Files.readString(origin).equals(Sha256.hex(source))) {
                return true;
            }
            // The earlier model goes first, so that the volume needs room for only one.
            Files.deleteIfExists(origin);
            Files.deleteIfExists(file);
            copy(part);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            Files.writeString(origin, Sha256.hex(source));
            return true;
        } catch (IOException | IllegalArgumentException e) {
            progress = "Cannot download " + shown() + ": " + e.getMessage()
                    + ". Set llm.model to a GGUF file, as hf://owner/name/file or https://..., or set llm.endpoint to a provider";
            return false;
        }
    }

    private void copy(Path target) throws IOException {
        long length = downloader.length(source);
        try (var in = downloader.open(source); var out = new FileOutputStream(target.toFile())) {
            if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
                throw new IOException("it is not a GGUF file");
            }
            out.write(MAGIC);
            long copied = MAGIC.length;
            for (var piece = in.readNBytes(MEGABYTE); piece.length > 0; piece = in.readNBytes(MEGABYTE)) {
                out.write(piece);
                copied += piece.length;
                progress = "Downloading " + shown() + ": " + copied / MEGABYTE
                        + (length < 0 ? "" : " of " + length / MEGABYTE) + " MB";
            }
            if (copied < length) {
                throw new IOException("the download broke off after " + copied + " of " + length + " bytes");
            }
            out.getFD().sync();
        }
    }
}
