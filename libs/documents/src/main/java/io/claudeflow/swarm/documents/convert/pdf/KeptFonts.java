package io.claudeflow.swarm.documents.convert.pdf;

import org.apache.pdfbox.cos.COSObject;
import org.apache.pdfbox.pdmodel.DefaultResourceCache;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.jspecify.annotations.Nullable;

/** Keeps the fonts of one PDF, which PDFBox would parse again for each page. The collector still frees a font when it needs the room. */
public class KeptFonts extends DefaultResourceCache {
    @Override
    public @Nullable PDFont removeFont(COSObject font) {
        return null;
    }
}
