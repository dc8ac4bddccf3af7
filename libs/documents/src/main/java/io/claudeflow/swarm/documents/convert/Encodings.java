package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.kit.text.TextDecoder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.apache.tika.detect.html.HtmlEncodingDetector;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.utils.CharsetUtils;
import org.jspecify.annotations.Nullable;

/** Decodes pages and the parts of a mail as browsers do. Tika would guess from their first bytes, even if they name their encoding. */
final class Encodings {
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private Encodings() {}

    /** @param declared the encoding that a mail's header names; null: none */
    static String decode(byte[] saved, @Nullable String declared, boolean html, Consumer<String> warnings)
            throws IOException {
        var charset = declared != null && CharsetUtils.isSupported(CharsetUtils.clean(declared))
                ? CharsetUtils.forName(declared)
                : null;
        if (charset == null && html) {
            try (var in = TikaInputStream.get(saved)) {
                var named = new HtmlEncodingDetector().detect(in, new Metadata(), new ParseContext());
                charset = named.isEmpty() ? null : extended(named.getFirst().getCharset());
            }
        }
        var unicode = TextDecoder.readAny(saved);
        // Text in another encoding is hardly ever valid Unicode, unless that encoding uses only the bytes of ASCII.
        if (!unicode.guessed() && (charset == null || !charset.name().matches("(?i).*(2022|UTF-16BE|UTF-16LE).*")
                || html && charset.name().startsWith("UTF"))) {
            return TextDecoder.plain(unicode.text());
        }
        if (charset == null || charset.equals(StandardCharsets.UTF_8)) {
            warnings.accept("the file is not Unicode, and was read as Windows-1252");
        }
        boolean western = charset == null || charset.name().matches("UTF-8|ISO-8859-1|US-ASCII");
        // The name of the older Chinese encoding usually stands for its successor.
        return new String(saved,
                charset == null || western
                        ? WINDOWS
                        : charset.name().equals("GB2312") ? Charset.forName("GB18030") : charset);
    }

    /** Tika answers with these encodings also if a page names their extensions, which have more characters. */
    private static Charset extended(Charset charset) {
        return switch (charset.name()) {
            case "GBK" -> Charset.forName("GB18030");
            case "Shift_JIS" -> Charset.forName("windows-31j");
            case "Big5" -> Charset.forName("Big5-HKSCS");
            default -> charset;
        };
    }
}
