package io.claudeflow.swarm.documents;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an agent and its converter process send to each other, as one line of JSON each. The files are in the converter's folder. */
public final class Conversion {
    public static final String INPUT = "input";
    /** The converter does not write this file if the input can be used as it is. */
    public static final String OUTPUT = "output";
    public static final long MAX_FILE_BYTES = 256 << 20;
    public static final String TOO_LARGE = "has more than 256 MiB; split it, or let the model read it with swarm task submit --tool shell";
    /** The most pages and files of one item. */
    public static final int MAX_SECTIONS = 50_000;
    /** The most characters of a document's text, which is about 4,000 full pages. */
    public static final int MAX_TEXT_CHARS = 16 << 20;
    public static final String TOO_MUCH_TEXT = "has more than 16 MiB of text; split it";

    private Conversion() {}

    public enum Job {
        /** Extracts the text of a document and of the files inside it, and finds the pages that a model has to see. */
        SECTIONS,
        /** The same, but it fails for a file with numbered paragraphs, charts, or formulas in place of results. See {@link EarlierReading}. */
        UNCHANGED_SECTIONS,
        /** The same as {@link #SECTIONS}, but its warnings say how release 0.5.0 has read the file differently. */
        CHANGED_SECTIONS,
        /** The same as {@link #SECTIONS}, but its warnings say how release 0.6.0 has misread the file. */
        MISREAD_SECTIONS,
        /** Checks a PDF, counts its pages, and removes an encryption that needs no password. */
        PDF_CHECK,
        /** Renders pages of a PDF or a TIFF file. The reply has a section for each, whose source is the picture. */
        PAGE_PICTURES,
        /** The same in a resolution in which small print can be recognised. */
        FINE_PAGES,
        /** The same as {@link #FINE_PAGES} for a PDF, but it draws only what is not real text. */
        PAGES_WITHOUT_TEXT,
        /** Writes a PDF with some of the pages. */
        PDF_PAGES,
        /** Scales a picture to what providers take, turns it upright, and removes its tags. */
        PICTURE,
        /** The same as {@link #SECTIONS}, but every page of a PDF has its file as its source. */
        SHOWN_FILES,
        /** Counts the pages of a PDF or a picture. */
        PAGE_COUNT,
        /** Writes the text of a PDF's page and the boxes of its characters, as JSON. */
        PAGE_TEXT,
        /** Draws a page of a PDF or a picture for a person, as JPEG. */
        SHOWN_PAGE
    }

    /**
     * @param pages those that the job copies or renders, counted from 0
     * @param turn how far {@link Job#SHOWN_PAGE} turns the page clockwise, in degrees
     */
    public record Request(Job job, String name, List<Integer> pages, int turn) {
        public Request(Job job, String name, List<Integer> pages) {
            this(job, name, pages, 0);
        }
    }

    /** Some bytes of the output. */
    public record Span(long offset, long length) {
        /** As a source, it stands for the input, which the output then need not repeat. */
        public static final Span WHOLE_INPUT = new Span(-1, 0);
    }

    /**
     * A {@link Passage} whose text is in the output.
     *
     * @param source the PDF or the picture from which its picture is made; null: a model gets only its text
     * @param inset null: the page has no picture within its text that may hold further text
     */
    public record Section(String file, int page, Span text, boolean picture, @Nullable Span source,
            @Nullable Inset inset) {}

    /** The largest kind of picture within the text of a page, and the PDF that has the page. */
    public record Inset(PictureKind kind, Span source) {}

    /**
     * @param error a sentence that names the file and the cause; null: it was converted
     * @param invoice whether {@link Job#PDF_CHECK} has found the XML of an electronic invoice
     */
    public record Reply(@Nullable String error, String mediaType, int pages, List<Section> sections,
            List<String> warnings, boolean invoice) {
        public static Reply of(String mediaType, int pages, List<String> warnings) {
            return new Reply(null, mediaType, pages, List.of(), warnings, false);
        }

        public static Reply ofPdf(int pages, boolean invoice) {
            return new Reply(null, Document.PDF, pages, List.of(), List.of(), invoice);
        }

        public static Reply of(String mediaType, List<Section> sections, List<String> warnings) {
            return new Reply(null, mediaType, sections.size(), sections, warnings, false);
        }

        public static Reply failed(String error) {
            return new Reply(error, "", 0, List.of(), List.of(), false);
        }
    }

}
