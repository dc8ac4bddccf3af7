package io.claudeflow.swarm.documents.convert.pdf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.pdmodel.font.PDFontFactory;
import org.apache.pdfbox.pdmodel.font.PDTrueTypeFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.font.encoding.BuiltInEncoding;
import org.apache.pdfbox.pdmodel.font.encoding.Encoding;
import org.apache.pdfbox.pdmodel.font.encoding.GlyphList;
import org.jspecify.annotations.Nullable;

/**
 * The fonts of a PDF whose text is read, but not drawn. PDFBox would unpack and parse each embedded font file, although most PDFs state the widths and
 * the characters of the glyphs themselves. Here a font file is parsed only once a glyph has no character without it.
 */
final class TextFonts extends KeptFonts {
    private static final List<COSName> FILES = List.of(COSName.FONT_FILE, COSName.FONT_FILE2, COSName.FONT_FILE3);

    /** Null: PDFBox loads the font as usual. */
    @Override
    public @Nullable PDFont getFont(COSObject reference) {
        var font = super.getFont(reference);
        if (font == null && reference.getObject() instanceof COSDictionary entries) {
            try {
                font = withoutFile(entries);
            } catch (IOException damaged) {
                return null;
            }
            put(reference, font);
        }
        return font;
    }

    private static @Nullable PDFont withoutFile(COSDictionary font) throws IOException {
        var type = font.getCOSName(COSName.SUBTYPE);
        if (COSName.TRUE_TYPE.equals(type) || COSName.TYPE1.equals(type)) {
            return font.getCOSArray(COSName.WIDTHS) != null && hasSpareFile(font)
                    ? new SimpleFont(copyWithoutFile(font), new WholeFont(font))
                    : null;
        }
        var parts = font.getCOSArray(COSName.DESCENDANT_FONTS);
        if (COSName.TYPE0.equals(type) && COSName.IDENTITY_H.equals(font.getCOSName(COSName.ENCODING)) && parts != null
                && parts.size() > 0 && parts.getObject(0) instanceof COSDictionary part && hasSpareFile(part)) {
            var copy = new COSDictionary(font);
            copy.setItem(COSName.DESCENDANT_FONTS, new COSArray(List.of(copyWithoutFile(part))));
            return new CompositeFont(copy, new WholeFont(font));
        }
        return null;
    }

    /** Whether the font has a file, and states the height of its glyphs itself. */
    private static boolean hasSpareFile(COSDictionary font) {
        var descriptor = font.getCOSDictionary(COSName.FONT_DESC);
        if (descriptor == null || FILES.stream().noneMatch(descriptor::containsKey)) {
            return false;
        }
        var box = new PDFontDescriptor(descriptor).getFontBoundingBox();
        return box != null && box.getHeight() > 0;
    }

    private static COSDictionary copyWithoutFile(COSDictionary font) {
        var descriptor = new COSDictionary(font.getCOSDictionary(COSName.FONT_DESC));
        FILES.forEach(descriptor::removeItem);
        var copy = new COSDictionary(font);
        copy.setItem(COSName.FONT_DESC, descriptor);
        copy.removeItem(COSName.CID_TO_GID_MAP);
        return copy;
    }

    /** A font with its file, which is loaded when it is first needed. */
    private static final class WholeFont {
        private final COSDictionary entries;
        private @Nullable PDFont font;

        WholeFont(COSDictionary entries) {
            this.entries = entries;
        }

        PDFont get() {
            if (font == null) {
                try {
                    font = PDFontFactory.createFont(entries);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return font;
        }
    }

    /** A font with one byte for each glyph. Without their files, fonts of Type 1 and of TrueType are read in the same way. */
    private static final class SimpleFont extends PDTrueTypeFont {
        private final WholeFont whole;

        SimpleFont(COSDictionary entries, WholeFont whole) throws IOException {
            super(entries);
            this.whole = whole;
        }

        @Override
        public boolean isEmbedded() {
            return true;
        }

        @Override
        protected Encoding readEncodingFromFont() {
            return new BuiltInEncoding(Map.of());
        }

        @Override
        public @Nullable String toUnicode(int code, GlyphList names) {
            var text = super.toUnicode(code, names);
            return text != null ? text : whole.get().toUnicode(code, names);
        }
    }

    /** A font with two bytes for each glyph. */
    private static final class CompositeFont extends PDType0Font {
        private final WholeFont whole;

        CompositeFont(COSDictionary entries, WholeFont whole) throws IOException {
            super(entries);
            this.whole = whole;
        }

        /** Only the layout of PDFBox uses it, and would have the file parsed for it. */
        @Override
        public float getSpaceWidth() {
            return 1;
        }

        /** PDFBox would compare each code with the ranges of the encoding, which has all codes of two bytes. */
        @Override
        public int readCode(InputStream text) throws IOException {
            return text.read() << Byte.SIZE | Math.max(0, text.read());
        }

        @Override
        public @Nullable String toUnicode(int code) {
            var table = getToUnicodeCMap();
            return table != null && table.toUnicode(code) != null ? super.toUnicode(code) : whole.get().toUnicode(code);
        }
    }
}
