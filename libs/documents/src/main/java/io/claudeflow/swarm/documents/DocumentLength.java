package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipInputStream;

/**
 * Estimates the tokens that a model gets of a file, for a budget. The size of a file says little, because a scan has a megabyte for a page, and a
 * compressed contract has 200 pages in as much. It runs no parser, so a command can use it on any file. Blocks.
 */
public final class DocumentLength {
    /** The most bytes that are read and unpacked for one file. */
    private static final int MAX_BYTES = 48 << 20;
    private static final int MAX_DEPTH = 3;
    /** For a file that cannot be looked into, such as an encrypted PDF or an old office file. */
    private static final int OPAQUE_BYTES_PER_TOKEN = 3;
    /** A page of a fax has about this size. */
    private static final int TIFF_BYTES_PER_PAGE = 30_000;
    private static final int PAGE = Document.Attachment.TOKENS_PER_PAGE;
    private static final String PDF_TYPE = "/Type";
    private static final Pattern PDF_PAGE = Pattern.compile("/Type\\s{0,9}/Page\\b");
    /** Since PDF 1.5, the objects of the pages may be compressed together. */
    private static final Pattern PDF_CONTAINER = Pattern
            .compile("(?s)/Type\\s{0,9}/(ObjStm|EmbeddedFile)\\b.{0,999}?stream\r?\n");
    private static final Pattern TAG = Pattern.compile("<[^<>]*+>");
    /** A cell or a paragraph takes a few tokens besides its text. A cell of Excel has only the number of its text. */
    private static final Pattern END_OF_CELL = Pattern.compile("</(c|w:p|a:p|text:p)>");
    private static final int TOKENS_PER_CELL = 2;

    private int bytesLeft = MAX_BYTES;

    private DocumentLength() {}

    /** A file that cannot be read counts by its size. The error is left to the item that reads it. */
    public static long tokens(FileVersion file) {
        try {
            return (long) (new DocumentLength().of(file.head((int) Math.min(file.size(), MAX_BYTES)), 0)
                    * Math.max(1, (double) file.size() / MAX_BYTES));
        } catch (IOException e) {
            return file.size() / OPAQUE_BYTES_PER_TOKEN;
        }
    }

    private long of(byte[] bytes, int depth) {
        var extension = DocumentKind
                .extension(new String(bytes, 0, Math.min(bytes.length, 1_024), StandardCharsets.ISO_8859_1));
        long opaque = bytes.length / OPAQUE_BYTES_PER_TOKEN;
        try {
            return switch (extension) {
                case "png", "jpg", "gif", "webp", "bmp" -> PAGE;
                case "tif" -> PAGE * (1L + bytes.length / TIFF_BYTES_PER_PAGE);
                case "pdf" -> depth < MAX_DEPTH ? ofPdf(bytes, depth) : opaque;
                case "zip" -> depth < MAX_DEPTH ? ofZip(bytes, depth) : opaque;
                case "doc" -> opaque;
                default -> ofText(Encodings.decode(bytes), depth);
            };
        } catch (IOException | IllegalArgumentException damagedOrEncrypted) {
            return opaque;
        }
    }

    private long ofText(String text, int depth) {
        long tokens = 0;
        int from = 0;
        for (var encoded : EncodedFile.in(text)) {
            if (!encoded.extension().isEmpty()) {
                tokens += TokenEstimate.tokens(text.substring(from, encoded.from()))
                        + encoded.content(text).map(bytes -> of(bytes, depth + 1)).orElse(0L);
                from = encoded.to();
            }
        }
        return tokens + TokenEstimate.tokens(text.substring(from));
    }

    private long ofPdf(byte[] bytes, int depth) {
        var source = new String(bytes, StandardCharsets.ISO_8859_1);
        var page = PDF_PAGE.matcher(source);
        var stream = PDF_CONTAINER.matcher(source);
        long pages = 0;
        long attached = 0;
        int content = 0;
        // A search for the plain text is several times as fast as one for the patterns.
        for (int at = source.indexOf(PDF_TYPE); at >= 0; at = source.indexOf(PDF_TYPE, at + 1)) {
            if (page.region(at, source.length()).lookingAt()) {
                pages++;
            } else if (at >= content && bytesLeft > 0 && stream.region(at, source.length()).lookingAt()) {
                content = stream.end();
                var unpacked = inflate(bytes, content);
                if (stream.group(1).equals("ObjStm")) {
                    pages += PDF_PAGE.matcher(new String(unpacked, StandardCharsets.ISO_8859_1)).results().count();
                } else {
                    attached += of(unpacked, depth + 1);
                }
            }
        }
        return pages == 0 ? bytes.length / OPAQUE_BYTES_PER_TOKEN : pages * PAGE + attached;
    }

    /** Returns no bytes for a stream that is encrypted or not compressed. */
    private byte[] inflate(byte[] bytes, int from) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(bytes, from, bytes.length - from))) {
            return read(in);
        } catch (IOException encryptedOrNotCompressed) {
            return new byte[0];
        }
    }

    private long ofZip(byte[] bytes, int depth) throws IOException {
        long tokens = 0;
        try (var zip = new ZipInputStream(new ByteArrayInputStream(bytes), StandardCharsets.ISO_8859_1)) {
            for (var entry = zip.getNextEntry(); entry != null && bytesLeft > 0; entry = zip.getNextEntry()) {
                if (entry.getName().matches("(?s)(word|xl|ppt)/.*\\.xml|content\\.xml")) {
                    var xml = new String(read(zip), StandardCharsets.UTF_8);
                    tokens += TokenEstimate.tokens(TAG.matcher(xml).replaceAll(""))
                            + TOKENS_PER_CELL * END_OF_CELL.matcher(xml).results().count();
                } else if (!entry.getName()
                        .matches("(?s)(word|xl|ppt|docProps|_rels|Pictures|Thumbnails)/.*|(styles|settings)\\.xml")) {
                    tokens += of(read(zip), depth + 1);
                }
            }
        }
        return tokens;
    }

    private byte[] read(InputStream in) throws IOException {
        var bytes = in.readNBytes(bytesLeft);
        bytesLeft -= bytes.length;
        return bytes;
    }
}
