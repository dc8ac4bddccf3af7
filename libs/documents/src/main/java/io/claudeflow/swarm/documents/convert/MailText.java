package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.james.mime4j.codec.DecodeMonitor;
import org.apache.james.mime4j.codec.DecoderUtil;
import org.apache.james.mime4j.dom.Entity;
import org.apache.james.mime4j.dom.Message;
import org.apache.james.mime4j.dom.Multipart;
import org.apache.james.mime4j.dom.SingleBody;
import org.apache.james.mime4j.dom.field.ContentTypeField;
import org.apache.james.mime4j.io.BufferedLineReaderInputStream;
import org.apache.james.mime4j.message.DefaultMessageBuilder;
import org.apache.james.mime4j.stream.Event;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.util.ByteArrayBuffer;
import org.apache.james.mime4j.util.MimeUtil;
import org.jspecify.annotations.Nullable;

/** Writes a mail with its headers and the mails that it forwards, with Mime4j. Tika would ignore its encoding and its time zone. */
final class MailText {
    private static final List<String> HEADERS = List.of("From", "To", "Cc", "Bcc", "Date", "Subject");
    private static final String INCOMPLETE = Gaps
            .certain("the end of the mail is missing, so a part of its text or of its attachments may be lost");

    private static final Pattern ESCAPED_LINE = Pattern.compile(">+From ");
    private static final Pattern MAILBOX_SEPARATOR = Pattern.compile("(?md)^From \\S+ [^\n]{0,40}\\d:\\d\\d.*\n");

    private final MarkdownText out = new MarkdownText();
    private final SkippedContent skipped;
    private final Attachments attachments;
    private final Findings warnings;
    private int bodies;

    private MailText(SkippedContent skipped, Attachments attachments, Findings warnings) {
        this.skipped = skipped;
        this.attachments = attachments;
        this.warnings = warnings;
    }

    static String read(InputStream file, SkippedContent skipped, Attachments attachments, Findings warnings)
            throws IOException {
        var in = new BufferedInputStream(file);
        in.mark(4);
        var saved = in.readNBytes(4);
        in.reset();
        // PowerShell saves text as UTF-16, and Notepad with a byte order mark.
        boolean marked = saved.length > 3 && (saved[2] == 0 || saved[3] == 0 || saved[0] == (byte) 0xEF);
        var bytes = marked
                ? new ByteArrayInputStream(
                        TextDecoder.plain(Encodings.decode(in.readAllBytes())).getBytes(StandardCharsets.UTF_8))
                : in;
        var builder = new DefaultMessageBuilder();
        builder.setMimeEntityConfig(MimeConfig.copy(MimeConfig.PERMISSIVE)
                .setMaxContentLen(-1)
                .setMalformedHeaderStartsBody(false)
                .build());
        builder.setDecodeMonitor(new DecodeMonitor() {
            @Override
            public boolean warn(String error, String reaction) {
                if (error.contains(Event.MIME_BODY_PREMATURE_END.toString())) {
                    warnings.accept(INCOMPLETE);
                }
                return false;
            }

            @Override
            public boolean isListening() {
                return true;
            }
        });
        var text = new MailText(skipped, attachments, warnings);
        text.message(builder.parseMessage(bytes));
        if (text.bodies == 0 && text.out.length() > 0) {
            warnings.accept(OfficeText.ONLY_HEADERS);
        }
        return text.out.toString();
    }

    /** Reads all mails of an mbox file, in which a line that begins with "From " and has a time precedes each. */
    static String readMailbox(Path file, SkippedContent skipped, Attachments attachments, Findings warnings)
            throws IOException {
        var mails = new ArrayList<String>();
        var distinct = new LinkedHashSet<String>();
        try (var in = Files.newInputStream(file)) {
            var lines = new BufferedLineReaderInputStream(in, 1 << 16);
            var mail = new ByteArrayBuffer(0);
            boolean blank = true;
            String line;
            do {
                var bytes = new ByteArrayBuffer(0);
                line = lines.readLine(bytes) < 0
                        ? ""
                        : new String(bytes.buffer(), 0, bytes.length(), StandardCharsets.ISO_8859_1);
                if (line.isEmpty() || MAILBOX_SEPARATOR.matcher(line).matches()) {
                    if (!blank) {
                        mails.add("# Mail " + (mails.size() + 1) + "\n\n"
                                + read(new ByteArrayInputStream(mail.buffer(), 0, mail.length()), skipped, attachments,
                                        new Findings(distinct::add, warnings.changes())));
                    }
                    mail.clear();
                    blank = true;
                } else {
                    int from = ESCAPED_LINE.matcher(line).lookingAt() ? 1 : 0;
                    mail.append(bytes.buffer(), from, bytes.length() - from);
                    blank &= line.isBlank();
                }
            } while (!line.isEmpty());
        }
        distinct.forEach(warnings);
        return String.join("\n\n", mails);
    }

    private void message(Message message) throws IOException {
        out.breakLine(2);
        for (var name : HEADERS) {
            for (var field : message.getHeader().getFields(name)) {
                var raw = Encodings.decode(field.getRaw().toByteArray(), null, warnings);
                out.append(name + ": "
                        + DecoderUtil
                                .decodeEncodedWords(MimeUtil.unfold(raw.substring(raw.indexOf(':') + 1)),
                                        DecodeMonitor.SILENT)
                                .strip()
                        + "\n");
            }
        }
        part(message);
    }

    private void part(Entity part) throws IOException {
        switch (part.getBody()) {
            case Message forwarded -> {
                out.breakLine(2);
                out.append("## Attached mail");
                message(forwarded);
            }
            case Multipart parts when parts.getSubType().equalsIgnoreCase("alternative") && parts.getCount() > 0 ->
                alternatives(parts.getBodyParts());
            case Multipart parts -> {
                for (var inner : parts.getBodyParts()) {
                    part(inner);
                }
            }
            case SingleBody body when isText(part) ->
                text(part, body);
            case SingleBody body when !part.getMimeType().matches("application/(x-)?(pkcs7|pgp)-.*") ->
                attach(part, body);
            case null, default -> skip(part);
        }
    }

    /** Reads the richest form of a text, or another one if that is empty. Files may be attached to any of the forms. */
    private void alternatives(List<Entity> forms) throws IOException {
        var best = forms.stream().max(Comparator.comparingInt(MailText::rank)).orElseThrow();
        int before = bodies;
        part(best);
        for (var other : forms.stream().filter(form -> !form.equals(best)).toList()) {
            if (rank(other) == 0) {
                skip(other);
            } else if (bodies == before) {
                part(other);
            } else {
                files(other);
            }
        }
    }

    private void files(Entity part) throws IOException {
        if (part.getBody() instanceof Multipart parts) {
            for (var inner : parts.getBodyParts()) {
                files(inner);
            }
        } else if (!isText(part)) {
            part(part);
        }
    }

    private static boolean isText(Entity part) {
        return rank(part) > 0 && part.getFilename() == null
                && !"attachment".equalsIgnoreCase(part.getDispositionType());
    }

    /** HTML has the tables that plain text lacks. 0: it cannot be read. */
    private static int rank(Entity part) {
        return part.isMultipart() || part.getMimeType().equals("text/html")
                ? 2
                : part.getMimeType().equals("text/plain") ? 1 : 0;
    }

    private void text(Entity part, SingleBody body) throws IOException {
        boolean html = part.getMimeType().equals("text/html");
        try (var in = body.getInputStream()) {
            var decoded = TextDecoder.plain(Encodings.decode(in.readAllBytes(), declaredCharset(part), warnings));
            var text = html
                    ? OfficeText.ofHtml(new EncodedAttachments(attachments, skipped, warnings).outOfHtml(decoded),
                            skipped, warnings)
                    : decoded.replace("\r\n", "\n").strip();
            bodies += text.isEmpty() ? 0 : 1;
            out.breakLine(2);
            out.append(text);
        }
    }

    /** The line in the text shows to which mail of a mailbox the file belongs. */
    private void attach(Entity part, SingleBody body) throws IOException {
        try (var in = body.getInputStream()) {
            var declared = declaredCharset(part);
            // A text file does not name its encoding itself.
            var content = declared != null && part.getMimeType().matches("text/(plain|csv|html)")
                    && name(part).matches("(?is).*\\.(txt|[ct]sv|html?)")
                            ? new ByteArrayInputStream(
                                    TextDecoder.plain(Encodings.decode(in.readAllBytes(), declared, warnings))
                                            .getBytes(StandardCharsets.UTF_8))
                            : in;
            attachments.add(name(part), content).ifPresentOrElse(name -> {
                bodies++;
                out.breakLine(1);
                out.append("[Attached file: " + name + "]");
            }, () -> skip(part));
        }
    }

    private static @Nullable String declaredCharset(Entity part) {
        return part.getHeader().getField("Content-Type") instanceof ContentTypeField type ? type.getCharset() : null;
    }

    private static String name(Entity part) {
        var name = part.getFilename() == null
                && part.getHeader().getField("Content-Type") instanceof ContentTypeField type
                        ? type.getParameter("name")
                        : part.getFilename();
        return name == null
                ? part.getMimeType().replace('/', '-')
                : DecoderUtil.decodeEncodedWords(name, DecodeMonitor.SILENT);
    }

    private void skip(Entity part) {
        var name = name(part);
        if (part.getMimeType().startsWith("image/")) {
            skipped.picture(name);
        } else if (part.getMimeType().matches("text/.*|.*-signature")) {
            skipped.redundantFile(name);
        } else {
            skipped.file(name);
        }
    }
}
