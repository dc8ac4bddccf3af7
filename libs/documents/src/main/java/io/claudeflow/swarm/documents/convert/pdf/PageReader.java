package io.claudeflow.swarm.documents.convert.pdf;

import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.documents.page.PageText;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.form.PDTransparencyGroup;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationMarkup;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;
import org.jspecify.annotations.Nullable;

/** Collects the glyphs, the fields and the graphics of each page of one PDF. */
public final class PageReader extends PDFTextStripper {
    /** With these annotations, people tick, circle, sign and strike out, which no text can show. */
    private static final Set<String> DRAWN_MARKS = Set.of("Stamp", "Ink", "StrikeOut", "Circle", "Square", "Line",
            "PolyLine", "Polygon");
    /** A smaller annotation is no mark of a person. Programs leave such empty stamps in the corner of a page. */
    private static final int MAX_SPECK_POINTS = 5;
    private static final Pattern LIGATURE = Pattern.compile("\\S{1,3}|\\S*[^\\x00-\\u024F]\\S*");

    private final FormEntries form;
    private final Layers layers;
    private PagePaint paint = new PagePaint();
    private UnshownText unshown = new UnshownText(new Rectangle2D.Float(), paint);
    /** For each open piece of marked content, whether it is in a hidden layer. */
    private final Deque<Boolean> markedHidden = new ArrayDeque<>();
    /** The open objects that are hidden as a whole, and those through which the page may show. */
    private int hiddenObjects;
    private int translucentObjects;
    private PageGraphics graphics = new PageGraphics(PDRectangle.A4);
    private final List<TextPosition> glyphs = new ArrayList<>();
    private final IdentityHashMap<TextPosition, Float> letterSpacing = new IdentityHashMap<>();
    private int unknownGlyphs;
    private List<PlacedGlyphs> placed = List.of();

    /** Take the pages from the PDF only after this call. It can no longer be drawn then, because its fonts lack their outlines. */
    public PageReader(PDDocument pdf) {
        document = pdf;
        pdf.setResourceCache(new TextFonts());
        form = new FormEntries(pdf.getDocumentCatalog().getAcroForm(null));
        layers = new Layers(pdf.getDocumentCatalog().getOCProperties());
        setShouldSeparateByBeads(false);
        // PDFBox compares single glyphs, and so drops digits where two different texts overlap.
        setSuppressDuplicateOverlappingText(false);
    }

    public PageContent read(PDPage page) throws IOException {
        graphics = new PageGraphics(page.getCropBox());
        paint = new PagePaint();
        unshown = new UnshownText(page.getCropBox().toGeneralPath().getBounds2D(), paint);
        markedHidden.clear();
        glyphs.clear();
        letterSpacing.clear();
        unknownGlyphs = 0;
        processPage(page);
        var entries = new ArrayList<>(graphics.ticks());
        var comments = new StringBuilder();
        boolean marked = false;
        for (var annotation : page.getAnnotations()) {
            marked |= isDrawnMark(annotation);
            var entry = form.of(annotation);
            entry.ifPresent(entries::add);
            var comment = annotation.getContents();
            if (entry.isEmpty() && annotation instanceof PDAnnotationMarkup && comment != null && !comment.isBlank()) {
                comments.append("\n[Comment: ").append(comment.strip().replace('\r', '\n')).append(']');
            }
        }
        var sorted = unshown.sort(glyphs);
        placed = new PageWords(page, graphics.rules(),
                glyph -> letterSpacing.isEmpty() ? 0 : letterSpacing.getOrDefault(glyph, 0f))
                .byDirection(sorted.shown(), entries);
        var text = placed.stream()
                .map(part -> part.layout().text())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
        // Without a table from its glyphs to Unicode, a font gives only nonsense.
        boolean illegible = unknownGlyphs > glyphs.size() / 3;
        var kind = graphics.classify(text, illegible || marked);
        return new PageContent((text + comments).replace("\0", ""), kind, graphics.inset(kind), sorted.unshown());
    }

    /** Returns the text that {@link #read} gives, with the places of its characters. */
    public PageText readWithBoxes(PDPage page) throws IOException {
        var content = read(page);
        var boxes = placed.stream().flatMap(part -> part.boxes(page)).limit(PageText.MAX_CHARS).toList();
        var picture = content.inset();
        if (picture == null && content.graphics() == PageContent.Graphics.PICTURE) {
            picture = PageContent.isLittle(content.text()) ? PictureKind.SCAN : PictureKind.BACKGROUND;
        }
        return new PageText(content.text().substring(0, Math.min(content.text().length(), PageText.MAX_CHARS)), boxes,
                picture == PictureKind.SCAN ? 0 : turn(page), picture);
    }

    /** How far the page has to be turned clockwise, beyond its rotation, for its main text to run from left to right. */
    private int turn(PDPage page) {
        if (glyphs.stream().anyMatch(glyph -> glyph.getFont().isVertical())) {
            return 0;
        }
        return Math.floorMod(90 * Math.round(Math.toDegrees(placed.getFirst().angle()) / 90) - page.getRotation(), 360);
    }

    private static boolean isDrawnMark(PDAnnotation annotation) {
        var box = annotation.getRectangle();
        return FormEntries.isVisible(annotation) && DRAWN_MARKS.contains(String.valueOf(annotation.getSubtype()))
                && Math.max(box.getWidth(), box.getHeight()) > MAX_SPECK_POINTS;
    }

    /** Lines with the names and values of the fields that none of the pages read so far has. */
    public String unplacedFields() {
        return form.unplaced();
    }

    @Override
    protected void writePage() throws IOException {
        for (var annotation : getCurrentPage().getAnnotations()) {
            if (FormEntries.isVisible(annotation) && form.of(annotation).isEmpty()) {
                // Stamps and signatures have text and pictures of their own.
                inObject(annotation.getCOSObject(), true, () -> showAnnotation(annotation));
            }
        }
        charactersByArticle.forEach(glyphs::addAll);
    }

    /** A replacement text has no positions. It is needed for ligatures and for scripts such as Devanagari, but InDesign also replaces tabs and whole words. */
    @Override
    public void beginMarkedContentSequence(COSName tag, @Nullable COSDictionary properties) {
        boolean needed = properties != null
                && LIGATURE.matcher(properties.getString(COSName.ACTUAL_TEXT, "")).matches();
        markedHidden.push(isInHiddenLayer() || COSName.OC.equals(tag) && layers.hides(properties));
        super.beginMarkedContentSequence(tag, needed ? properties : null);
    }

    @Override
    public void endMarkedContentSequence() {
        markedHidden.poll();
        super.endMarkedContentSequence();
    }

    private boolean isInHiddenLayer() {
        return hiddenObjects > 0 || Boolean.TRUE.equals(markedHidden.peek());
    }

    @Override
    public void showForm(PDFormXObject object) throws IOException {
        inObject(object.getCOSObject(), false, () -> super.showForm(object));
    }

    @Override
    public void showTransparencyGroup(PDTransparencyGroup group) throws IOException {
        inObject(group.getCOSObject(), !PagePaint.isOpaque(getGraphicsState()),
                () -> super.showTransparencyGroup(group));
    }

    private interface Drawing {
        void draw() throws IOException;
    }

    private void inObject(COSDictionary object, boolean translucent, Drawing drawing) throws IOException {
        int hidden = layers.hides(object.getCOSDictionary(COSName.OC)) ? 1 : 0;
        hiddenObjects += hidden;
        translucentObjects += translucent ? 1 : 0;
        try {
            drawing.draw();
        } finally {
            hiddenObjects -= hidden;
            translucentObjects -= translucent ? 1 : 0;
        }
    }

    @Override
    protected void showGlyph(Matrix matrix, PDFont font, int code, Vector displacement) throws IOException {
        try {
            var text = font.toUnicode(code);
            if (text == null || text.length() == 1 && Character.getType(text.charAt(0)) == Character.PRIVATE_USE) {
                unknownGlyphs++;
            }
            super.showGlyph(matrix, font, code, displacement);
        } catch (UncheckedIOException damagedFont) {
            // After an IOException, PDFBox skips only the form that uses the font.
            throw Objects.requireNonNull(damagedFont.getCause());
        }
    }

    @Override
    protected void processTextPosition(TextPosition glyph) {
        var state = getGraphicsState().getTextState();
        if (state.getCharacterSpacing() > 0) {
            letterSpacing.put(glyph, state.getCharacterSpacing() / state.getFontSize());
        }
        unshown.observe(glyph, getGraphicsState(), isInHiddenLayer());
        super.processTextPosition(glyph);
    }

    @Override
    protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
        graphics.observe(operator.getName(), operands, getResources(),
                getGraphicsState().getCurrentTransformationMatrix());
        paint.observe(operator.getName(), operands, getResources(), getGraphicsState(),
                translucentObjects == 0 && !isInHiddenLayer());
        super.processOperator(operator, operands);
    }
}
