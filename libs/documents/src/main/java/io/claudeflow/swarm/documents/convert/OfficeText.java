package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.poifs.filesystem.DirectoryEntry;
import org.apache.tika.detect.DefaultDetector;
import org.apache.tika.detect.Detector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.detect.EncodingResult;
import org.apache.tika.exception.EncryptedDocumentException;
import org.apache.tika.exception.TikaException;
import org.apache.tika.extractor.EmbeddedDocumentExtractor;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Message;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.Property;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.mime.MediaType;
import org.apache.tika.parser.AutoDetectParser;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.parser.epub.EpubParser;
import org.apache.tika.parser.html.HtmlMapper;
import org.apache.tika.parser.html.IdentityHtmlMapper;
import org.apache.tika.parser.html.JSoupParser;
import org.apache.tika.parser.microsoft.OfficeParser;
import org.apache.tika.parser.microsoft.OfficeParserConfig;
import org.apache.tika.parser.microsoft.ooxml.OOXMLParser;
import org.apache.tika.parser.microsoft.rtf.RTFParser;
import org.apache.tika.parser.microsoft.xml.SpreadsheetMLParser;
import org.apache.tika.parser.microsoft.xml.WordMLParser;
import org.apache.tika.parser.odf.FlatOpenDocumentParser;
import org.apache.tika.parser.odf.OpenDocumentParser;
import org.apache.tika.parser.txt.TXTParser;
import org.jspecify.annotations.Nullable;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/** Turns the files of office programs, web pages and mail into Markdown, with Tika. */
final class OfficeText {
    static final String ONLY_HEADERS = Gaps
            .certain("the mail is empty or encrypted, so the model got only its headers");
    static final String WORKBOOK = ".*(spreadsheetml\\.(sheet|template)|excel\\.sheet\\.macroenabled.*)";
    private static final AutoDetectParser PARSER = new AutoDetectParser(new DefaultDetector(), new OOXMLParser(),
            new OfficeParser(),
            new RTFParser(), new WordMLParser(), new SpreadsheetMLParser(), new OpenDocumentParser(),
            new FlatOpenDocumentParser(), new EpubParser(),
            new JSoupParser(), new TXTParser());

    private OfficeText() {}

    static String read(MediaType type, Path file, Attachments attachments, Findings warnings,
            Runnable formulasShown)
            throws IOException {
        var skipped = new SkippedContent();
        var text = switch (type.getSubtype()) {
            case "html" -> ofHtml(new EncodedAttachments(attachments, skipped, warnings)
                    .outOfHtml(TextDecoder.plain(Encodings.decode(Files.readAllBytes(file), null, warnings))),
                    skipped, warnings);
            case "rfc822" -> {
                try (var in = Files.newInputStream(file)) {
                    yield MailText.read(in, skipped, attachments, warnings);
                }
            }
            case "mbox" -> MailText.readMailbox(file, skipped, attachments, warnings);
            case String other when other.matches(WORKBOOK) -> WorkbookText.read(file, skipped, warnings, formulasShown);
            default -> ofOfficeFile(type, file, skipped, attachments, warnings);
        };
        if (text.isBlank() && attachments.files().isEmpty()) {
            throw new UnreadableException("has no text"
                    + skipped.describe().map(content -> ", only " + content + "; save it as a PDF").orElse(""));
        }
        skipped.warning().ifPresent(warnings);
        return text;
    }

    /** The name helps only with text, because a mail may begin with any header, and a page with any tag. */
    static MediaType detect(String name, Path file) throws IOException {
        var lower = name.toLowerCase(Locale.ROOT);
        MediaType type;
        try (var in = TikaInputStream.get(file)) {
            type = PARSER.getDetector().detect(in, new Metadata(), new ParseContext());
        }
        if (DocumentKind.isSignedMail(name, FileVersion.of(file))) {
            return MediaType.parse("message/rfc822");
        }
        if (type.getType().equals("application") && !type.getSubtype().matches("(xhtml\\+)?xml|octet-stream|mbox")) {
            return type;
        }
        if (lower.endsWith(".mbox")) {
            return MediaType.application("mbox");
        }
        if (lower.matches("(?s).*\\.(eml|mht(ml)?)") || type.getType().matches("message|multipart")) {
            return MediaType.parse("message/rfc822");
        }
        return MediaType.TEXT_HTML;
    }

    static String ofHtml(String page, SkippedContent skipped, Findings warnings) throws IOException {

        try (var in = TikaInputStream.get(page.getBytes(StandardCharsets.UTF_8))) {
            return parse(MediaType.TEXT_HTML, in, skipped, null, warnings);
        }
    }

    private static String ofOfficeFile(MediaType type, Path file, SkippedContent skipped, Attachments attachments,
            Findings warnings)
            throws IOException {
        if (!PARSER.getSupportedTypes(new ParseContext()).contains(type)) {
            throw new UnreadableException("is a file of the type " + type
                    + ", which cannot be read, or it is damaged; unpack or convert it, or let the model read it with swarm task submit --tool shell");
        }
        if (type.getSubtype().equals("rtf")) {
            RichText.rewrite(file, warnings);
        } else {
            OfficeXml.rewrite(file, type.getSubtype(), warnings);
        }
        var forms = type.getSubtype().equals("msword") ? BinaryWordForms.rewrite(file, warnings) : BinaryWordForms.NONE;
        try (var in = TikaInputStream.get(file)) {
            var text = parse(type, in, skipped, type.getSubtype().endsWith("outlook") ? attachments : null, warnings);
            return FormField.showSymbols(forms.fillIn(text), warnings);
        }
    }

    /** @param attachments null: the file is no mail */
    private static String parse(MediaType type, TikaInputStream in, SkippedContent skipped,
            @Nullable Attachments attachments, Findings warnings)
            throws IOException {
        var metadata = new Metadata();
        metadata.set(TikaCoreProperties.CONTENT_TYPE_USER_OVERRIDE, type.toString());
        metadata.set(HttpHeaders.CONTENT_TYPE, type.toString());
        boolean html = type.getSubtype().matches("html|epub.*");
        var handler = new MarkdownHandler(skipped, html, warnings);
        try {
            var context = context(new EmbeddedFiles(skipped, attachments, type.getSubtype().startsWith("epub")));
            if (type.equals(MediaType.TEXT_HTML)) {
                context.set(EncodingDetector.class,
                        (_, _, _) -> List.of(new EncodingResult(StandardCharsets.UTF_8, 1)));
            }
            Objects.requireNonNull(PARSER.getParsers().get(type)).parse(in, handler, metadata, context);
        } catch (EncryptedDocumentException e) {
            throw new UnreadableException(UnreadableException.ENCRYPTED);
        } catch (SAXException | TikaException e) {
            throw new IOException(e);
        }
        if (Stream
                .of(TikaCoreProperties.TIKA_META_EXCEPTION_WARNING,
                        TikaCoreProperties.TIKA_META_EXCEPTION_EMBEDDED_STREAM,
                        TikaCoreProperties.EMBEDDED_EXCEPTION)
                .anyMatch(problem -> metadata.get(problem) != null)) {
            warnings.accept(Gaps.certain("a part of the file is damaged, and the model did not get it"));
        }
        if (attachments != null && attachments.files().isEmpty() && handler.text().isBlank()) {
            warnings.accept(ONLY_HEADERS);
        }
        var wrapped = attachments == null ? Optional.<String>empty() : OutlookFiles.html(in.getPath());
        // Its pictures are among the attachments.
        var body = wrapped.isPresent() ? ofHtml(wrapped.get(), new SkippedContent(), warnings) : handler.text();
        return ((attachments != null ? headers(metadata) : html ? titles(metadata) : "") + "\n" + body)
                .strip();
    }

    /** Those of Outlook's mails, which are not in the body that Tika produces. */
    private static String headers(Metadata metadata) {
        return line("From", people(metadata, Message.MESSAGE_FROM, Message.MESSAGE_FROM_EMAIL))
                + line("To", people(metadata, Message.MESSAGE_TO, Message.MESSAGE_TO_EMAIL))
                + line("Cc", people(metadata, Message.MESSAGE_CC, Message.MESSAGE_CC_EMAIL))
                + line("Bcc", people(metadata, Message.MESSAGE_BCC, Message.MESSAGE_BCC_EMAIL))
                + line("Date", metadata.getValues(TikaCoreProperties.CREATED))
                + line("Subject", metadata.getValues(TikaCoreProperties.TITLE));
    }

    /** Outlook keeps the addresses apart from the names. */
    private static String people(Metadata metadata, Property names, Property addresses) {
        var shown = String.join(", ", metadata.getValues(names));
        var missing = Stream.of(metadata.getValues(addresses))
                .filter(address -> !shown.contains(address))
                .collect(Collectors.joining(", "));
        return missing.isEmpty() ? shown : shown + " <" + missing + ">";
    }

    private static String titles(Metadata metadata) {
        return line("Title", metadata.getValues(TikaCoreProperties.TITLE))
                + line("Author", metadata.getValues(TikaCoreProperties.CREATOR))
                + line("Description", metadata.getValues(TikaCoreProperties.DESCRIPTION));
    }

    private static String line(String name, String... values) {
        var joined = String.join(", ", values);
        return joined.isBlank() ? "" : name + ": " + joined + "\n";
    }

    private static ParseContext context(EmbeddedFiles embedded) {
        var office = new OfficeParserConfig();
        // The templates of slides have only prompts such as "Click to edit".
        office.setIncludeSlideMasterContent(false);
        office.setWriteSelectHeadersInBody(false);
        // For .xls, whose dates would otherwise read 3/4/21.
        office.setDateOverrideFormat("yyyy-mm-dd hh:mm:ss");
        var context = new ParseContext();
        context.set(OfficeParserConfig.class, office);
        context.set(Parser.class, PARSER);
        // Without it, embedded files that have no name end in .bin, and pictures are not known as such.
        context.set(Detector.class, PARSER.getDetector());
        context.set(HtmlMapper.class, IdentityHtmlMapper.INSTANCE);
        context.set(EmbeddedDocumentExtractor.class, embedded);
        return context;
    }

    /**
     * Saves the attachments of a mail, and names the embedded files of other documents.
     *
     * @param book Tika calls its cover a thumbnail, although it is no copy of a page
     */
    private record EmbeddedFiles(SkippedContent skipped,
            @Nullable Attachments attachments, boolean book) implements EmbeddedDocumentExtractor {
        private static InputStream content(TikaInputStream stream) throws IOException {
            if (stream.getOpenContainer() instanceof DirectoryEntry folder) {
                return new ByteArrayInputStream(OutlookFiles.asFile(folder));
            }
            return stream;
        }

        @Override
        public boolean shouldParseEmbedded(Metadata metadata, ParseContext context) {
            return true;
        }

        @Override
        public void parseEmbedded(TikaInputStream stream, ContentHandler handler, Metadata metadata,
                ParseContext context, boolean outputHtml)
                throws IOException {
            var name = Objects.requireNonNullElse(metadata.get(TikaCoreProperties.RESOURCE_NAME_KEY), "");
            if (attachments != null) {
                if (attachments.add(name, content(stream)).isEmpty()) {
                    skipped.picture(name);
                }
            } else if (!name.matches("(?is)(.*/)?thumbnail[^/]*")
                    && (book || !"THUMBNAIL".equals(metadata.get(TikaCoreProperties.EMBEDDED_RESOURCE_TYPE)))) {
                if (String.valueOf(metadata.get(HttpHeaders.CONTENT_TYPE)).startsWith("image/")) {
                    skipped.picture(name, stream.getPath());
                } else {
                    skipped.file(name);
                }
            }
        }
    }
}
