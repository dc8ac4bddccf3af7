package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** How a file is read. Its first bytes decide, and for formats that are text also its name. */
public enum DocumentKind {
    PDF,
    PICTURE,
    /** A binary file of an office program, a mail of Outlook, or a zip file. */
    OFFICE,
    /** HTML, RTF, mail and other text that hides its content in markup or an encoding. */
    MARKUP,
    /** Anything else. It reaches the model unchanged if it is text, except for its {@link EncodedFile}s. */
    PLAIN;

    private static final int HEAD_BYTES = 1_024;
    private static final Pattern PDF_HEAD = Pattern.compile("[^!-~]*+%PDF-");
    private static final Pattern PICTURE_HEAD = Pattern.compile(
            "(?s)\\x89PNG|\\xFF\\xD8\\xFF|GIF8[79]a|RIFF....WEBP|II\\*\\x00|MM\\x00\\*|BM....\\x00{4}");
    private static final Pattern HEIC_HEAD = Pattern.compile("(?s)....ftyp(hei[cx]|mif1|avif)");
    private static final Pattern OFFICE_HEAD = Pattern.compile("PK\\x03\\x04|\\xD0\\xCF\\x11\\xE0");
    private static final Pattern MARKUP_NAME = Pattern.compile("(?is).*\\.(x?html?|eml|mbox|mht(ml)?|fod[tsp])");
    /** Web applications export HTML under the names of Word and Excel, and mail folders have files without an extension. */
    private static final Pattern VAGUE_NAME = Pattern
            .compile("(?is).*\\.(doc|xls|msg)|(.*/)?([^./]*|[0-9]+\\.[^/]*:2,[a-z]*)");
    private static final Pattern MARKUP_HEAD = Pattern.compile(
            "(?i)[^!-~]*+(<!doctype html|<html|<table|<\\?mso|<\\?xml[^>]*>\\s*<\\?mso|(return-path|received|delivered-to|message-id|mime-version): )");
    private static final Pattern BINARY_NAME = Pattern
            .compile("(?is).*\\.(pdf|png|jpe?g|gif|webp|bmp|tiff?|(doc|xls|ppt)[xm]|od[tsp])");

    /** Throws IOException with a sentence that names the file and the cause. */
    public static DocumentKind of(String name, FileVersion file) throws IOException {
        if (file.mode() == FileVersion.Mode.LINK) {
            throw new IOException(name + " is a symbolic link, which is not followed");
        }
        var head = head(file);
        var unread = UnreadFile.reason(head, file);
        if (unread.isPresent()) {
            throw new IOException(name + " " + unread.get());
        } else if (PDF_HEAD.matcher(head).lookingAt()) {
            return PDF;
        } else if (PICTURE_HEAD.matcher(head).lookingAt()) {
            return PICTURE;
        } else if (OFFICE_HEAD.matcher(head).lookingAt()) {
            return OFFICE;
        } else if (isMarkup(name, head) || isSignedMail(name, file)) {
            return MARKUP;
        } else if (HEIC_HEAD.matcher(head).lookingAt()) {
            throw new IOException(name + " is a HEIC or AVIF picture, which cannot be read; convert it to JPEG");
        } else if (BINARY_NAME.matcher(name).matches()) {
            throw new IOException(
                    name + (file.size() == 0 ? " is empty" : " is damaged: it does not begin as such a file does"));
        }
        return PLAIN;
    }

    /** Outlook keeps the text and the attachments of a signed mail in one attachment. */
    public static boolean isSignedMail(String name, FileVersion file) throws IOException {
        return name.endsWith("smime.p7m") && head(file).contains("multipart/signed");
    }

    /** Whether the file is {@link #MARKUP}. */
    public static boolean isMarkup(String name, FileVersion file) throws IOException {
        return file.mode() != FileVersion.Mode.LINK && isMarkup(name, head(file));
    }

    private static boolean isMarkup(String name, String head) {
        return head.startsWith("{\\rtf") || MARKUP_NAME.matcher(name).matches()
                || VAGUE_NAME.matcher(name).matches() && MARKUP_HEAD.matcher(head).lookingAt();
    }

    /** The usual extension of a file that begins with these bytes. It is "doc" for all old office files, and empty for text and unknown types. */
    static String extension(String head) {
        if (PICTURE_HEAD.matcher(head).lookingAt()) {
            return switch (head.charAt(0)) {
                case 0x89 -> "png";
                case 0xFF -> "jpg";
                case 'G' -> "gif";
                case 'R' -> "webp";
                case 'B' -> "bmp";
                default -> "tif";
            };
        } else if (OFFICE_HEAD.matcher(head).lookingAt()) {
            return head.startsWith("PK") ? "zip" : "doc";
        }
        return PDF_HEAD.matcher(head).lookingAt() ? "pdf" : "";
    }

    static String head(FileVersion file) throws IOException {
        return new String(file.head(HEAD_BYTES), StandardCharsets.ISO_8859_1);
    }
}
